import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import type { ApiClient } from './api-client.ts';
import { mergePatch } from './apiserver-store.ts';
import { isOn, option, type Parsed } from './flags.ts';
import { type Json, listAt, textAt, toJson } from './json.ts';
import { Exit, print, printJson } from './program.ts';

/** Kinds without a namespace. */
export const clusterWide = [
  'nodes',
  'namespaces',
  'certificatesigningrequests',
  'clusterroles',
  'clusterrolebindings',
  'customresourcedefinitions',
];

/** The table of `api-resources`, as far as playbooks use the module k8s on doubles. */
export const servedKinds = `configmaps cm v1 true ConfigMap
clusterrolebindings rbac.authorization.k8s.io/v1 false ClusterRoleBinding
clusterroles rbac.authorization.k8s.io/v1 false ClusterRole`;

interface Wanted {
  readonly object: Json;
  /** As kubectl names it, such as `configmap/x`. */
  readonly title: string;
  readonly collection: string;
  readonly path: string;
}

/** Every document of a manifest, with its place in the API. */
function manifestOf(flags: Parsed): readonly Wanted[] {
  const file = option(flags, 'filename') ?? '-';
  if (/^https?:/.test(file)) throw new Exit(1, 'error: the double of kubectl fetches no manifests');
  const documents = parseAllDocuments(readFileSync(file === '-' ? '/dev/stdin' : file, 'utf8'));
  const objects = documents
    .map((one) => toJson(one.toJS()))
    .filter((one) => one !== null)
    .flatMap((one) => (textAt(one, 'kind') === 'List' ? listAt(one, 'items') : [one]));
  if (objects.length === 0) throw new Exit(1, 'error: no objects passed to apply');
  return objects.map((object) => {
    const kind = (textAt(object, 'kind') ?? '').toLowerCase();
    const name = textAt(object, 'metadata', 'name') ?? '';
    const version = textAt(object, 'apiVersion') ?? 'v1';
    const plural = /(s|x|ch)$/.test(kind)
      ? `${kind}es`
      : /[^aeiou]y$/.test(kind)
        ? `${kind.slice(0, -1)}ies`
        : `${kind}s`;
    const namespace = textAt(object, 'metadata', 'namespace') ?? option(flags, 'namespace') ?? 'default';
    const scope = clusterWide.includes(plural) ? '' : `/namespaces/${namespace}`;
    const collection = `/${version.includes('/') ? 'apis' : 'api'}/${version}${scope}/${plural}`;
    const [group = '', isGrouped] = version.split('/');
    const title = `${kind}${isGrouped === undefined ? '' : `.${group}`}/${name}`;
    return { object, title, collection, path: `${collection}/${name}` };
  });
}

/** Creates or changes what a file describes. */
export async function apply(api: ApiClient, flags: Parsed): Promise<void> {
  for (const { object, title, collection, path } of manifestOf(flags)) {
    const before = await api.find(path);
    const sent = () => (before === undefined ? api.send('POST', collection, object) : api.send('PATCH', path, object));
    const after = option(flags, 'dry-run') === undefined ? await sent() : mergePatch(before, object);
    const done = isOn(flags, 'server-side') ? 'serverside-applied' : before === undefined ? 'created' : 'configured';
    if (option(flags, 'output') === 'json') printJson(after, 4);
    else print(`${title} ${done}`);
  }
}

/** Replaces whole objects. Fails if someone has changed an object since it was read. */
export async function replace(api: ApiClient, flags: Parsed): Promise<void> {
  for (const { object, title, path } of manifestOf(flags)) {
    await api.send('PUT', path, object);
    print(`${title} replaced`);
  }
}
