import { oneSlipAway } from '../core/near.ts';
import type { Json } from '../core/value.ts';
import { settings } from './settings.ts';

/** Variables that were settings, with what replaces them. */
export const removedSettings: ReadonlyMap<string, string> = new Map([
  ['apiserver_flags', 'Write "kubeadm_config: {apiServer: {extraArgs: {NAME: VALUE}}}"'],
  ['apiserver_names', 'Write "kubeadm_config: {apiServer: {certSANs: [NAME]}}"'],
  ['apiserver_volumes', 'Write "kubeadm_config: {apiServer: {extraVolumes: [...]}}", or use "control_plane_files"'],
  ['local_storage_isolation', 'Write "kubelet_config: {localStorageCapacityIsolation: false}"'],
  ['maintenance_eviction', 'Use "drain_timeout", "drain_delete_emptydir_data" and "drain_force"'],
  ['runs_balancer', 'Use "lb_placement" and the group "balancers"'],
  ['node_sysctls_always', 'Use "node_sysctls"'],
  ['node_sysctls_ipv6', 'Use "node_sysctls"'],
]);

export interface Resemblance {
  readonly setting: string;
  /** False if the name may be a word of its own, as `db_port` is beside `lb_port`. */
  readonly isSure: boolean;
}

/** Returns the setting that a variable seems to mean. `value` is undefined if it has a template. */
export function meantSetting(name: string, value: Json | undefined): Resemblance | undefined {
  const names = [...settings.keys()];
  const same = names.find((one) => letters(one) === letters(name));
  if (same !== undefined) return same === name ? undefined : { setting: same, isSure: true };
  const setting = oneSlipAway(name, names);
  if (setting === undefined || name.replace(/_?\d+$/, '') === setting) return undefined;
  const fits = value === undefined || settings.get(setting)?.schema.safeParse(value).success === true;
  // `kubernetes_versions: [a, b]` is the operator's own list, and `node_label: {a: b}` is not.
  if (name === `${setting}s` || setting === `${name}s`)
    return fits ? { setting, isSure: value !== undefined && typeof value === 'object' } : undefined;
  const words = name.split('_');
  const changed = setting.split('_').find((word, index) => word !== words[index]) ?? '';
  const isSure = changed.length >= 4 || sorted(name) === sorted(setting);
  return isSure || fits ? { setting, isSure } : undefined;
}

const letters = (name: string): string => name.toLowerCase().replace(/[-_]/g, '');
const sorted = (name: string): string => name.split('').sort().join('');
