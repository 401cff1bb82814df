import { oneSlipAway } from '../../../core/near.ts';
import type { Json } from '../../../core/value.ts';
import { nodeGroups } from '../operation.ts';
import { settings } from './all.ts';

const byName = (names: Readonly<Record<string, readonly string[]>>): ReadonlyMap<string, string> =>
  new Map(Object.entries(names).flatMap(([meant, all]) => all.map((name) => [name, meant] as const)));

/** What operators give to `-e` out of habit from Kubespray and Ansible, with the way that works here. */
export const foreignInputs = byName({
  'Name hosts with --limit': ['node', 'nodes', 'host', 'limit'],
  'Use --check with "hlb play", or --dry-run with other commands': ['check', 'dry_run', 'ansible_check_mode'],
  'Write "-e kubernetes_version=VERSION"': ['version'],
});

/** The settings under the names that Kubespray, k3s-ansible and widely used roles have for them. */
export const foreignNames = byName({
  kubernetes_version: ['kube_version', 'k8s_version', 'kubeadm_version'],
  pod_subnet: ['pod_cidr', 'pod_network_cidr', 'cluster_cidr', 'kube_pods_subnet'],
  service_subnet: ['service_cidr', 'kube_service_addresses'],
  network_plugin: ['cni', 'cni_plugin', 'kube_network_plugin'],
  api_port: ['apiserver_port', 'kube_apiserver_port'],
  vip_address: ['kube_vip_address'],
});

const foreignGroups = byName({
  control_plane: ['controlplanes', 'kubecontrolplane', 'kubemaster'],
  workers: ['kubenode', 'workernodes'],
});

/** Returns the groups whose names seem to mean a group of the cluster. */
export const misnamedGroups = (names: Iterable<string>): readonly { readonly name: string; readonly meant: string }[] =>
  [...names].flatMap((name) => {
    const meant = foreignGroups.get(letters(name)) ?? oneSlipAway(name, nodeGroups);
    return meant === undefined || meant === name ? [] : [{ name, meant }];
  });

/** Names of other tools for what is only a part of a setting here, and words that operators try for one. */
const relatedNames = byName({
  addon_overrides: ['coredns_config', 'corefile'],
  dns_upstreams: ['upstream_dns_servers'],
  encrypt_secrets: ['kube_encrypt_secret_data'],
  kube_proxy_config: ['kube_proxy_mode'],
  kubeadm_config: ['supplementary_addresses_in_ssl_keys', 'kube_apiserver_enable_admission_plugins'],
  kubelet_config: ['kubelet_max_pods', 'max_pods'],
});

/** Returns the setting that a variable seems to mean. `value` is undefined if it has a template. */
export function meantSetting(name: string, value: Json | undefined): string | undefined {
  const names = [...settings.keys()];
  const same = names.find((one) => letters(one) === letters(name));
  if (same !== undefined) return same === name ? undefined : same;
  const setting = oneSlipAway(name, names);
  if (setting === undefined) return relatedNames.get(name);
  if (name.replace(/_?\d+$/, '') === setting) return undefined;
  if (value === undefined || settings.get(setting)?.schema.safeParse(value).success === true) return setting;
  // With a value that the setting cannot have, `kubernetes_versions: [a, b]` and `db_port: {a: 1}` are the operator's own.
  const words = name.split('_');
  const changed = setting.split('_').find((word, index) => word !== words[index]) ?? '';
  return name !== `${setting}s` && (changed.length >= 4 || sorted(name) === sorted(setting)) ? setting : undefined;
}

/** The settings that have a meaning only on a node. */
export const settingsOfNodes = ['node_labels', 'node_taints', 'node_ips', 'kubelet_config', 'kubelet_flags'];

const letters = (name: string): string => name.toLowerCase().replace(/[-_]/g, '');
const sorted = (name: string): string => name.split('').sort().join('');
