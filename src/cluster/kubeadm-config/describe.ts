import { stringify } from 'yaml';
import { printableLine } from '../../core/printable.ts';
import { isJsonObject, type Json } from '../../core/value.ts';
import type { Difference } from '../model/differences.ts';
import { dataLines } from '../model/settings/inventory-data.ts';
import { insteadOfOwned } from './owned-fields.ts';
import type { Target } from './comparison.ts';
import { documentOf, type Entry, type Path, pathOf } from './fields.ts';
import { withoutSecrets } from './secrets.ts';

const titles: Readonly<Partial<Record<Target, string>>> = {
  'kubeadm-config': 'ConfigMap kubeadm-config',
  'kubelet-config': 'ConfigMap kubelet-config',
  coredns: 'CoreDNS',
};

export const titleOf = (target: Target): string => titles[target] ?? target;

/** Names a field as an operator knows it, such as `kubelet maxPods` or `etcd --quota-backend-bytes`. */
export function fieldName(target: Target, field: string): string {
  const [kind, ...rest] = pathOf(field);
  const name = rest.join('.').replaceAll('.[', '[');
  if (kind === 'file') return `file ${name}`;
  if (kind === 'certificate') return `name ${rest[1]} in the certificate ${rest[0]}`;
  if (kind === 'flag') return `${target} --${name}`;
  return [titleOf(target), kind === 'field' || kind === 'override' ? '' : kind, name]
    .filter((part) => part !== '')
    .join(' ');
}

export function valueText(value: Json | undefined, field: string): string {
  if (value === undefined) return '(not set)';
  const path = pathOf(field);
  const safe = withoutSecrets(value, path);
  const inner = path[0] === 'env' && isJsonObject(safe) ? (safe['value'] ?? safe) : safe;
  if (typeof inner === 'string') return inner === '' ? '""' : inner;
  return stringify(inner, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim();
}

/** Returns a line such as `kubelet maxPods: 110 -> 200`. */
export function changeText(target: Target, { field, live, wanted }: Difference): string {
  const name = fieldName(target, field);
  if (isCorefile(field)) return `${name}: changed`;
  if (!['file', 'certificate', 'volume', 'add-on'].includes(pathOf(field)[0] ?? '') || isMoved(live, wanted))
    return `${name}: ${valueText(live, field)} -> ${valueText(wanted, field)}`;
  return `${name}: ${live === undefined ? 'added' : wanted === undefined ? 'removed' : 'changed'}`;
}

export const isCorefile = (field: string): boolean => pathOf(field)[1] === 'Corefile';

const isMoved = (...values: readonly (Json | undefined)[]): boolean => values.every((value) => isJsonObject(value));

export function editText(target: Target, { field, live, wanted }: Difference): string {
  const name = fieldName(target, field);
  const [kind] = pathOf(field);
  if (live === undefined) return `${name} was removed by hand`;
  if (kind === 'file' || isCorefile(field)) return `${name} was written by hand`;
  if (wanted === undefined && (kind === 'certificate' || kind === 'volume')) return `${name} was added by hand`;
  const instead = wanted === undefined ? '' : ` instead of ${valueText(wanted, field)}`;
  return `${name} was set to ${valueText(live, field)} by hand${instead}`;
}

/** Where `kubeadm_config` configures each component. */
export const sections: Readonly<Partial<Record<Target, Path>>> = {
  etcd: ['etcd', 'local'],
  'kube-apiserver': ['apiServer'],
  'kube-controller-manager': ['controllerManager'],
  'kube-scheduler': ['scheduler'],
};
const documents: Readonly<Partial<Record<Target, string>>> = {
  kubelet: 'kubelet_config',
  'kubelet-config': 'kubelet_config',
  'kubeadm-config': 'kubeadm_config',
  'kube-proxy': 'kube_proxy_config',
};
const lists: Readonly<Record<string, string>> = {
  env: 'extraEnvs',
  volume: 'extraVolumes',
  apiserver: 'certSANs',
  'etcd-server': 'serverCertSANs',
  'etcd-peer': 'peerCertSANs',
};

/** Where a hand edit can be kept: in a setting, as an item of a setting's list, or in a patch. hlb itself writes an `owned` field. */
type Keeping = { readonly as: 'setting' | 'item' | 'patch' | 'owned'; readonly entry: Entry } | undefined;

export function keeping(target: Target, { field, live }: Difference, isGiven?: (path: Path) => boolean): Keeping {
  const [kind = '', ...rest] = pathOf(field);
  const [name = '', second = ''] = rest;
  const value = live ?? null;
  const [section, document] = [sections[target] && ['kubeadm_config', ...sections[target]], documents[target]];
  const setting = (...path: Path): Keeping => {
    if (insteadOfOwned(path) !== undefined) return { as: 'owned', entry: [path, value] };
    // Null takes back what the inventory says. What kubeadm writes by itself cannot be taken back.
    return live !== undefined || isGiven?.(path) === true ? { as: 'setting', entry: [path, value] } : undefined;
  };
  const item = (list: string | undefined, one: Json): Keeping =>
    live === undefined ? undefined : { as: 'item', entry: [[...(section ?? []), list ?? ''], one] };
  const patch = (path: Path, one: Json): Keeping => ({ as: 'patch', entry: [['spec', ...path], one] });
  if (kind === 'file') return undefined;
  if (kind === 'add-on')
    return {
      as: 'setting',
      entry: target === 'coredns' ? [['kubeadm_config', 'dns', 'disabled'], true] : [['kube_proxy'], false],
    };
  if (kind === 'override') return setting('addon_overrides', target, name);
  if (kind === 'flag') return section ? setting(...section, 'extraArgs', name) : setting('kubelet_flags', name);
  if (kind === 'field' && document !== undefined) return setting(document, ...rest);
  if (target === 'coredns') return patch(['template', 'spec', 'containers', '[coredns]', 'image'], value);
  if (section === undefined) return undefined;
  if (kind === 'image') return patch(['containers', `[${target}]`, 'image'], value);
  if (kind === 'field') return { as: 'patch', entry: [rest, value] };
  if (kind === 'certificate') return item(lists[name], second);
  return kind === 'volume' && target === 'etcd' ? etcdVolume(value) : item(lists[kind], value);
}

/** etcd has no "extraVolumes". */
function etcdVolume(volume: Json): Keeping {
  if (!isJsonObject(volume)) return undefined;
  const { name = '', hostPath: path = '', pathType: type = '', mountPath = '', readOnly = false } = volume;
  const spec = {
    containers: [{ name: 'etcd', volumeMounts: [{ name, mountPath, readOnly }] }],
    volumes: [{ name, hostPath: { path, type } }],
  };
  return { as: 'patch', entry: [['spec'], spec] };
}

const yamlLines = (value: Json): readonly string[] => dataLines(value, { flowFrom: 3 });

/**
 * Returns the lines to merge into the inventory so that it agrees with hand edits. `places` are those of the model. Edits
 * that no setting can express are named in comments.
 */
export function linesThatKeep(
  edits: readonly { readonly target: Target; readonly difference: Difference }[],
  places: Readonly<Record<string, string>>,
): readonly string[] {
  const all = edits.map(({ target, difference }) => {
    const { field, live } = difference;
    const safe = { ...difference, live: live === undefined ? live : withoutSecrets(live, pathOf(field)) };
    return { target, difference, kept: keeping(target, safe, (path) => path.join('.') in places) };
  });
  const entries = (as: string, of = all): readonly Entry[] =>
    of.flatMap(({ kept }) => (kept?.as === as ? [kept.entry] : []));
  const items = entries('item');
  const withLists = items.map(
    ([path]): Entry => [path, items.filter(([other]) => other.join() === path.join()).map(([, value]) => value)],
  );
  const settings = [...entries('setting'), ...withLists];
  const patched = [...new Set(all.filter(({ kept }) => kept?.as === 'patch').map(({ target }) => target))];
  return [
    ...(settings.length === 0 ? [] : yamlLines(documentOf(settings))),
    ...(patched.length === 0 || 'kubeadm_patches' in places ? [] : ['kubeadm_patches: patches']),
    ...patched.flatMap((target) => {
      const own = all.filter((one) => one.target === target);
      const file = `${target === 'coredns' ? 'corednsdeployment' : target}-kept.yaml`;
      const patch = yamlLines(documentOf(entries('patch', own)));
      return [`# In the folder of patches, the file ${file}:`, ...patch.map((line) => `#   ${line}`)];
    }),
    ...all.flatMap(({ target, difference: { field, live }, kept }) => {
      if (kept?.as === 'owned')
        return [`# The inventory must not set ${kept.entry[0].join('.')}. ${insteadOfOwned(kept.entry[0])}.`];
      if (kept !== undefined) return [];
      const [kind, path] = pathOf(field);
      if (kind !== 'file') return [`# No line can keep the edit of ${fieldName(target, field)}.`];
      return [
        live === undefined ? `# Remove ${path} from the inventory.` : `# Copy ${path} over the inventory's file.`,
      ];
    }),
    // A line break in the name of a field would end its comment.
  ].map(printableLine);
}
