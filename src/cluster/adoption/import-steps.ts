import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { bytesOf } from '../../core/bytes.ts';
import { addTo } from '../../core/lists-by-key.ts';
import type { Json } from '../../core/value.ts';
import type { Difference } from '../model/differences.ts';
import type { Comparison, Target } from '../kubeadm-config/comparison.ts';
import { keeping, sections } from '../kubeadm-config/describe.ts';
import { documentOf, type Entry, type Path, pathOf } from '../kubeadm-config/fields.ts';
import { type Component, components } from '../model/components.ts';
import { mayHaveSecret } from '../kubeadm-config/secrets.ts';
import { type Compared, foreignEdits } from '../kubeadm-config/rules.ts';
import { isOlder } from '../model/versions.ts';
import { type Draft, modelsOf, type ProjectFile, withEntries } from './draft.ts';

// Each step adds to the draft what still differs between the running cluster and the draft as kubeadm renders it. So the
// inventory gets only what is not a default, and hlb needs no copy of kubeadm's defaults.

/** A draft, rendered by kubeadm and compared with what runs. `nodes` lacks the hosts that were not reached. */
export interface Proof {
  readonly cluster: Compared;
  readonly nodes: ReadonlyMap<string, Compared>;
}

export const comparisonOf = (compared: Compared, target: Target): Comparison | undefined =>
  compared.comparisons.find((one) => one.target === target);

const kindOf = ({ field }: Difference): string => pathOf(field)[0] ?? '';
const isLive = ({ live }: Difference): boolean => live !== undefined;

function asSetting(target: Target, difference: Difference): readonly Entry[] {
  const kept = keeping(target, difference);
  return kept?.as === 'setting' ? [kept.entry] : [];
}

/** Leaves out each entry with which no playbook would run, such as "anonymous-auth: false". It stays a hand edit. */
export function withUsable(draft: Draft, more: readonly Entry[]): Draft {
  const few = { ...draft, hosts: draft.hosts.filter((host) => host.isControlPlane) };
  const entries = more.reduce((before, entry) => {
    const next = withEntries(before, [entry]);
    return modelsOf({ ...few, entries: next }).problems.length === 0 ? next : before;
  }, draft.entries);
  return { ...draft, entries };
}

/** Returns the fields of `dns` or `etcd.local` that name an image. kubeadm appends `name` to the repository. */
function imageEntries(section: Path, name: string, { live, wanted }: Difference): readonly Entry[] {
  const partsOf = (image: Json | undefined) =>
    typeof image === 'string' ? (new RegExp(`^(.+)/${name}:([^:@]+)$`).exec(image) ?? []) : [];
  const [[, repository, tag], [, usualRepository, usualTag]] = [partsOf(live), partsOf(wanted)];
  if (repository === undefined || tag === undefined) return [];
  return [
    ...(repository === usualRepository
      ? []
      : [[['kubeadm_config', ...section, 'imageRepository'], repository] as const]),
    // An older tag is no choice of the operator's, and the next upgrade replaces it.
    ...(isOlder(usualTag ?? '', tag) ? [[['kubeadm_config', ...section, 'imageTag'], tag] as const] : []),
  ];
}

/** The manifests tell these better than the ConfigMap does. */
const isOfManifests = ([, first = '', second = '', third = '']: Path): boolean =>
  ['apiServer', 'controllerManager', 'scheduler'].includes(first) ||
  (first === 'etcd' && second === 'local' && third.startsWith('extra'));

/** Imports the fields of the ClusterConfiguration on which all else depends, such as the repository of images. */
export function withStored(draft: Draft, { cluster }: Proof): Draft {
  const stored = (comparisonOf(cluster, 'kubeadm-config')?.differences ?? [])
    .filter((one) => isLive(one) && !isOfManifests(pathOf(one.field)))
    .flatMap((one) => asSetting('kubeadm-config', one));
  const absent = cluster.comparisons.flatMap(({ target, differences }) =>
    differences
      .filter((one) => kindOf(one) === 'add-on' || kindOf(one) === 'override')
      .flatMap((one) => asSetting(target, one)),
  );
  return withUsable(draft, [...stored, ...absent]);
}

/** Returns the value that the cluster stores for a flag of a component. */
export const storedFlag = ({ cluster }: Proof, component: Component, name: string): Json | undefined =>
  comparisonOf(cluster, 'kubeadm-config')?.live.get(
    JSON.stringify(['field', ...(sections[component] ?? []), 'extraArgs', name]),
  );

export const comparisonsOn = ({ nodes }: Proof, target: Target): readonly Comparison[] =>
  [...nodes.values()].flatMap((node) => comparisonOf(node, target) ?? []);

/**
 * Returns the differences that one setting can express for all control planes: those that all have, and flags that the
 * cluster stores. A name in one certificate does no harm in the others.
 */
function commonDifferences(proof: Proof, component: Component): readonly Difference[] {
  const all = comparisonsOn(proof, component);
  const isCommon = (one: Difference): boolean =>
    all.every(({ live }) => isDeepStrictEqual(live.get(one.field), one.live)) ||
    (isLive(one) && kindOf(one) === 'certificate') ||
    (isLive(one) &&
      kindOf(one) === 'flag' &&
      isDeepStrictEqual(storedFlag(proof, component, pathOf(one.field)[1] ?? ''), one.live));
  const common = all.flatMap(({ differences }) => differences.filter(isCommon));
  return [...new Map(common.map((one) => [one.field, one])).values()];
}

/** The lists of `kubeadm_config` replace each other, so each gets one entry with all its items. */
function listEntries(draft: Draft, items: readonly Entry[]): readonly Entry[] {
  const lists = new Map<string, Json[]>();
  for (const [path, item] of items) addTo(lists, JSON.stringify(path), item);
  return [...lists].map(([key, added]): Entry => {
    const before = draft.entries.find(([path]) => JSON.stringify(path) === key)?.[1] ?? [];
    return [pathOf(key), [...new Set([...[before].flat(), ...added])]];
  });
}

/** Imports flags, variables, volumes, names of certificates, kubelets and the add-ons. */
export function withRunning(draft: Draft, proof: Proof): Draft {
  const live = components.flatMap((target) =>
    commonDifferences(proof, target)
      .filter(isLive)
      .map((one) => ({ target, one, kept: keeping(target, one) })),
  );
  const of = (as: string) => live.flatMap(({ kept }) => (kept?.as === as ? [kept.entry] : []));
  // Names that only the ConfigMap has are for the next certificate.
  const stored = comparisonOf(proof.cluster, 'kubeadm-config');
  const key = JSON.stringify(['field', 'apiServer', 'certSANs']);
  const usual = [stored?.wanted.get(key) ?? []].flat();
  const names = [stored?.live.get(key) ?? []]
    .flat()
    .filter((name) => !usual.includes(name))
    .map((name): Entry => [['kubeadm_config', 'apiServer', 'certSANs'], name]);
  const differencesOf = (target: Target, kind: string, compared = proof.cluster) =>
    (comparisonOf(compared, target)?.differences ?? []).filter((one) => isLive(one) && kindOf(one) === kind);
  const next = withUsable(draft, [
    ...of('setting'),
    ...listEntries(draft, [...names, ...of('item')]),
    ...live.flatMap(({ target, one }) =>
      target === 'etcd' && kindOf(one) === 'image' ? imageEntries(['etcd', 'local'], 'etcd', one) : [],
    ),
    ...differencesOf('coredns', 'image').flatMap((one) => imageEntries(['dns'], 'coredns', one)),
    ...differencesOf('kube-proxy', 'field').flatMap((one) => asSetting('kube-proxy', one)),
  ]);
  const hosts = next.hosts.map((host) => {
    const node = proof.nodes.get(host.name);
    if (node === undefined) return host;
    const foreign = foreignEdits(node);
    const all = [...differencesOf('kubelet', 'field', node), ...differencesOf('kubelet', 'flag', node), ...foreign];
    const entries = all.flatMap((one) => asSetting('kubelet', one));
    return { ...host, entries: withEntries(host.entries, entries) };
  });
  return { ...next, hosts };
}

/** Returns the entry of a strategic patch that removes the largest part around a field that the live manifest lacks. */
function removal(path: Path, { live }: Comparison): Entry {
  const present = [...live.keys()].map((field) => pathOf(field).slice(1));
  const length = path.findIndex((_, at) => !present.some((one) => path.slice(0, at + 1).every((x, i) => x === one[i])));
  const part = path.slice(0, length + 1);
  return [part, /^\[.*\]$/.test(part.at(-1) ?? '') ? { $patch: 'delete' } : null];
}

export const patchesFolder = 'patches';

function patchOf(proof: Proof, target: Component): readonly ProjectFile[] {
  const [comparison] = comparisonsOn(proof, target);
  if (comparison === undefined) return [];
  // A patch of the image would hold the component back in every upgrade.
  const differences = commonDifferences(proof, target).filter((one) => kindOf(one) !== 'image');
  const entriesOf = (kind: string): readonly Entry[] =>
    differences
      .filter((one) => kindOf(one) === kind)
      .flatMap((one) => {
        const kept = keeping(target, one);
        if (kept?.as !== 'patch') return [];
        return [isLive(one) ? kept.entry : removal(kept.entry[0], comparison)];
      });
  const fields = withEntries([], entriesOf('field'));
  const containers = fields.filter(([path]) => path[1] === 'containers').map(([path]) => path[2]);
  // The order of the patch becomes that of the pod, and kubeadm's container must stay the first.
  const first: readonly Entry[] =
    containers.length === 0 || containers.includes(`[${target}]`) ? [] : [[['spec', 'containers', `[${target}]`], {}]];
  const documents = [
    ...(fields.length === 0 ? [] : [[...first, ...fields]]),
    ...entriesOf('volume').map((one) => [one]),
  ].map(documentOf);
  if (documents.length === 0) return [];
  const text = documents.map((one) => stringify(one, { compat: 'yaml-1.1', lineWidth: 0 })).join('---\n');
  return [
    {
      path: `${patchesFolder}/${target}-adopted.yaml`,
      bytes: bytesOf(`# What "hlb adopt" found in the manifest of ${target}, and no setting can express.\n${text}`),
      isSecret: mayHaveSecret(documents),
    },
  ];
}

/** Imports all other edits of the manifests as patches. It comes last, since kubeadm derives probes and ports from flags. */
export function withPatches(draft: Draft, proof: Proof): Draft {
  const files = components.flatMap((target) => patchOf(proof, target));
  if (files.length === 0) return draft;
  const entries = withEntries(draft.entries, [[['kubeadm_patches'], patchesFolder]]);
  return { ...draft, entries, files: [...draft.files, ...files] };
}
