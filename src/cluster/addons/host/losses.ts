import { type JsonObject, valueAt } from '../../../core/value.ts';
import { counted } from '../../../report/counted.ts';
import { textAt, titleOf } from '../../objects/kube-objects.ts';
import { idOf, isCrd, isNamespace, type Wanted } from '../ids.ts';
import type { Ask } from '../inquiry.ts';
import { listAt } from '../readiness.ts';
import { addonMark } from '../record.ts';
import { askLines, get } from './kubectl.ts';

interface Claim {
  readonly namespace: string;
  readonly name: string;
  /** The UIDs of the objects with which it is deleted. */
  readonly owners: readonly string[];
}

const claimsQuery = get(
  'persistentvolumeclaims',
  '--all-namespaces',
  String.raw`--output=jsonpath={range .items[*]}{.metadata.namespace} {.metadata.name} {.metadata.ownerReferences[*].uid}{"\n"}{end}`,
);

/** What a loss depends on. A step asks for it as soon as it knows which objects go, and before it has read them. */
export interface Contents {
  readonly claims: readonly Claim[];
  /** The number of objects of each CustomResourceDefinition, and of pods in each Namespace. */
  readonly counts: ReadonlyMap<string, number>;
}

/** `leaving` are objects that exist. */
export function askContents(ask: Ask, leaving: readonly JsonObject[]): () => Contents {
  const claims = askLines(ask, 'the volume claims', claimsQuery);
  const counts = leaving.flatMap((object) => {
    const id = idOf(object);
    const words = isCrd(id) ? [id.name, '--all-namespaces'] : ['pods', `--namespace=${id.name}`];
    if (!isCrd(id) && !isNamespace(id)) return [];
    return [
      [titleOf(object), askLines(ask, `the objects of ${titleOf(object)}`, get('--no-headers', ...words))] as const,
    ];
  });
  return () => ({
    claims: claims().map((line) => {
      const [namespace = '', name = '', ...owners] = line.trim().split(' ');
      return { namespace, name, owners };
    }),
    counts: new Map(counts.map(([title, rows]) => [title, rows().length])),
  });
}

/** Says which data would be lost with an object; undefined if none would. */
export function lossWith(object: JsonObject, { claims, counts }: Contents): string | undefined {
  const [id, title] = [idOf(object), titleOf(object)];
  const count = counts.get(title) ?? 0;
  if (isCrd(id)) return count === 0 ? undefined : `${title} with its ${counted(count, 'object')}`;
  if (isNamespace(id)) {
    const inside = claims.filter(({ namespace }) => namespace === id.name).length;
    return `${title} with ${counted(count, 'pod')}, ${counted(inside, 'volume claim')} and all else in it`;
  }
  if (id.apiVersion === 'v1' && id.kind.startsWith('PersistentVolume')) return title;
  const owned = claims.filter(({ owners }) => owners.includes(textAt(object, 'metadata', 'uid'))).length;
  return owned === 0 ? undefined : `${title} with its ${counted(owned, 'volume claim')}`;
}

/** A StatefulSet can ask for the deletion of the claims of the pods that it no longer has. */
export function lossByScaling({ object }: Wanted, live: JsonObject | undefined): string | undefined {
  const replicas = valueAt(object, 'spec', 'replicas');
  if (live === undefined || typeof replicas !== 'number') return undefined;
  if (textAt(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled') !== 'Delete') return undefined;
  const lost =
    (Number(textAt(live, 'spec', 'replicas')) - replicas) * listAt(live, 'spec', 'volumeClaimTemplates').length;
  return lost > 0 ? `${counted(lost, 'volume claim')} of ${titleOf(live)}` : undefined;
}

/** The API rejects a definition without a version in which it may still have objects. */
export function droppedVersions({ object }: Wanted, live: JsonObject | undefined): readonly string[] {
  const stored = valueAt(live, 'status', 'storedVersions');
  const kept = listAt(object, 'spec', 'versions').map(({ name }) => name);
  return Array.isArray(stored)
    ? stored.filter((one) => typeof one === 'string').filter((one) => !kept.includes(one))
    : [];
}

/** Helm leaves an object with this annotation, and so does hlb. */
export const isKept = (live: JsonObject): boolean =>
  textAt(live, 'metadata', 'annotations', 'helm.sh/resource-policy') === 'keep';

/** Reports whether hlb may delete an object of a manifest. It leaves one that another add-on has taken. */
export const isPrunable = (addon: string, live: JsonObject): boolean =>
  !isKept(live) && textAt(live, 'metadata', 'annotations', addonMark) === addon;
