import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { filledLines } from '../../../src/host/observe/sections.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { type Fault, searchFolder } from './fault.ts';
import { superKubectl } from './kubectl.ts';

// The objects that kubeadm and hlb have created.

const PodSpec = z.looseObject({
  serviceAccountName: z.string().optional(),
  volumes: z.array(z.looseObject({ configMap: z.looseObject({ name: z.string() }).optional() })).optional(),
  containers: z.array(z.looseObject({})),
});

const KubeObject = z.looseObject({
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
    labels: z.record(z.string(), z.string()).optional(),
    managedFields: z.array(z.looseObject({ manager: z.string() })).default([]),
  }),
  data: z.unknown().optional(),
  spec: z.looseObject({ template: z.looseObject({ spec: PodSpec }).optional() }).optional(),
});
type KubeObject = z.output<typeof KubeObject>;

const titleOf = ({ kind, metadata: { namespace, name } }: KubeObject): string =>
  `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;

const placeOf = ({ kind, metadata: { namespace = 'default', name } }: KubeObject): readonly string[] => [
  `${kind}/${name}`,
  `--namespace=${namespace}`,
];

/** hlb creates some objects with kubectl. The search leaves no manager of its own behind. */
const isOurs = ({ metadata }: KubeObject): boolean =>
  metadata.managedFields.some(({ manager }) => /^(kubeadm|hlb|kubectl)/.test(manager));

/** Returns the titles of the ServiceAccount and the ConfigMaps of a workload's pods. */
function usedBy({ metadata: { namespace }, spec }: KubeObject): readonly string[] {
  const pod = spec?.template?.spec;
  if (pod === undefined) return [];
  const maps = (pod.volumes ?? []).flatMap(({ configMap }) => configMap?.name ?? []);
  return [
    `ServiceAccount ${namespace}/${pod.serviceAccountName ?? 'default'}`,
    ...maps.map((name) => `ConfigMap ${namespace}/${name}`),
  ];
}

/** Returns what the damage is called, and its merge patch. */
function damageOf({ kind, data, spec }: KubeObject): readonly [how: string, patch: object] {
  if (spec?.template !== undefined) {
    const containers = spec.template.spec.containers.map((one) => ({ ...one, command: ['/nonexistent'] }));
    return ['wrong command', { spec: { template: { spec: { containers } } } }];
  }
  if (kind === 'ConfigMap' || kind === 'Secret') {
    const garbage = kind === 'Secret' ? btoa('{ garbage') : '{ garbage';
    return ['garbage', { data: Object.fromEntries(Object.keys(data ?? { garbage }).map((key) => [key, garbage])) }];
  }
  if (kind.endsWith('Role')) return ['no rules', { rules: null }];
  if (kind.endsWith('RoleBinding')) return ['no subjects', { subjects: null }];
  if (kind === 'Service') return ['wrong selector', { spec: { selector: { garbage: 'garbage' } } }];
  if (kind === 'ServiceAccount') return ['no token', { automountServiceAccountToken: false }];
  if (kind === 'Node') return ['no labels or taints', { metadata: { labels: null }, spec: { taints: null } }];
  throw new Error(`Expected a way to damage a ${kind}, found none. Add one to "damageOf"`);
}

/** Holds the original of every object that is removed or damaged now. */
const originals = join(searchFolder, 'objects');

function putAside(object: KubeObject): void {
  mkdirSync(originals, { recursive: true });
  writeFileSync(join(originals, encodeURIComponent(titleOf(object))), JSON.stringify(object));
}

const read = (cluster: Cluster, object: KubeObject): Promise<string> =>
  superKubectl(cluster, ['get', ...placeOf(object), '--ignore-not-found', '--output=json']);

async function restore(cluster: Cluster, object: KubeObject): Promise<void> {
  const { uid: _uid, resourceVersion: _version, ...metadata } = object.metadata;
  const verb = (await read(cluster, object)) === '' ? 'create' : 'replace';
  await superKubectl(cluster, [verb, '--validate=false', '--filename=-'], { ...object, metadata });
  // The write has made kubectl the manager of the fields, which would conflict with hlb's server-side apply.
  const managers = [{ op: 'add', path: '/metadata/managedFields', value: metadata.managedFields }];
  if (metadata.managedFields.length > 0)
    await superKubectl(cluster, ['patch', ...placeOf(object), '--type=json', `--patch=${JSON.stringify(managers)}`]);
  // The pods of a ServiceAccount have no token, or one that is bound to its former UID.
  if (object.kind === 'ServiceAccount') {
    const pods = [`--namespace=${metadata.namespace}`, `--field-selector=spec.serviceAccountName=${metadata.name}`];
    await superKubectl(cluster, ['delete', 'pods', ...pods, '--grace-period=1', '--wait=false']);
  }
  // The CSINode was deleted with its Node, and kubelet creates it only when it starts.
  if (verb === 'create' && object.kind === 'Node') await cluster.ok(metadata.name, 'systemctl restart kubelet');
}

/** Puts back every object that a fault has put aside, also in an earlier run. */
export async function restoreObjects(cluster: Cluster): Promise<void> {
  mkdirSync(originals, { recursive: true });
  const files = readdirSync(originals).map((name) => join(originals, name));
  await Promise.all(
    files.map(async (file) => {
      await restore(cluster, KubeObject.parse(JSON.parse(readFileSync(file, 'utf8'))));
      rmSync(file);
    }),
  );
}

async function allObjects(cluster: Cluster): Promise<readonly KubeObject[]> {
  const kinds = filledLines(await superKubectl(cluster, ['api-resources', '--verbs=list,delete', '--output=name']));
  const words = ['get', kinds.join(','), '--all-namespaces', '--show-managed-fields', '--output=json'];
  return z.object({ items: z.array(KubeObject) }).parse(JSON.parse(await superKubectl(cluster, words))).items;
}

export async function objectFaults(cluster: Cluster): Promise<readonly Fault[]> {
  const all = await allObjects(cluster);
  const used = new Set(all.filter(isOurs).flatMap(usedBy));
  const isUsed = (object: KubeObject): boolean => used.has(titleOf(object));
  // kubeadm has created the Node of a worker through kubelet, and manages none of its fields.
  const listed = all.filter((object) => isOurs(object) || isUsed(object) || object.kind === 'Node');
  return listed.flatMap((object) => {
    const common = {
      subject: object.metadata.name,
      family: object.kind,
      isLasting: object.spec !== undefined || isUsed(object),
      fingerprint: async () => {
        const text = await read(cluster, object);
        if (text === '') return text;
        const { metadata, status: _status, ...content } = KubeObject.parse(JSON.parse(text));
        return JSON.stringify([metadata.labels, content]);
      },
    };
    const changing =
      (verb: string, ...words: readonly string[]) =>
      () => {
        putAside(object);
        return superKubectl(cluster, [verb, ...placeOf(object), ...words]);
      };
    const [how, patch] = damageOf(object);
    return [
      { ...common, action: 'removed', name: `removed ${titleOf(object)}`, apply: changing('delete', '--wait=false') },
      {
        ...common,
        action: 'damaged',
        name: `damaged ${titleOf(object)} (${how})`,
        apply: changing('patch', '--type=merge', `--patch=${JSON.stringify(patch)}`),
      },
    ];
  });
}
