import { isJsonObject, type JsonObject, valueAt } from '../../core/value.ts';
import { objectAt, textAt } from '../objects/kube-objects.ts';
import { existing, type Find, isNamespace, type ObjectId } from './ids.ts';

/** The labels, annotations and field managers by which each tool marks what it applies. */
const marks = {
  Flux: ['helm.toolkit.fluxcd.io/name', 'kustomize.toolkit.fluxcd.io/name'],
  'Argo CD': [
    'argocd.argoproj.io/tracking-id',
    'argocd.argoproj.io/instance',
    'argocd-controller',
    'argocd-application-controller',
  ],
};

export function managersOf(object: JsonObject): readonly JsonObject[] {
  const entries = valueAt(object, 'metadata', 'managedFields');
  return Array.isArray(entries) ? entries.filter(isJsonObject) : [];
}

export function gitOpsToolOf(object: JsonObject): string | undefined {
  const names = [
    ...['labels', 'annotations'].flatMap((field) => Object.keys(objectAt(object, 'metadata', field))),
    ...managersOf(object).map((one) => textAt(one, 'manager')),
  ];
  return Object.entries(marks).find(([, own]) => own.some((mark) => names.includes(mark)))?.[0];
}

/** Returns the tool that has taken an add-on over. A Namespace says nothing, because many things share it. */
export function ownerOf(ids: readonly ObjectId[], live: Find<JsonObject>): string | undefined {
  return existing(
    ids.filter((id) => !isNamespace(id)),
    live,
  )
    .map(gitOpsToolOf)
    .find((tool) => tool !== undefined);
}
