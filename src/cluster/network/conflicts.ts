import { didYouMean } from '../../core/suggest.ts';
import type { SettingProblem } from '../model/settings/problem.ts';
import { plugins } from './plugins.ts';
import { clusterNetwork, type NetworkCluster, pluginSource } from './source.ts';

const conflict = (setting: string, message: string, help: string): SettingProblem => ({
  code: 'cluster/conflict',
  path: [setting],
  message,
  help,
});

/** Finds settings with which the network plugin cannot work, or which it would ignore. */
export function networkConflicts(cluster: NetworkCluster): readonly SettingProblem[] {
  const source = pluginSource(cluster);
  const given = cluster.network_plugin;
  if (source.kind === 'manifest' && !/[./]/.test(given)) {
    const names = ['bridge', 'none', ...plugins.keys()];
    return [
      {
        code: 'cluster/bad-value',
        path: ['network_plugin'],
        message: `Expected ${names.join(', ')}, a URL or a file in "network_plugin", found "${given}"`,
        help: didYouMean(given, names) ?? `For a chart, set "network_plugin_repository"; for a file, write ./${given}`,
      },
    ];
  }
  const isOfRepository = source.kind === 'chart' && source.location === '';
  const ignored = Object.entries({
    network_plugin_values: source.kind !== 'chart' && Object.keys(cluster.network_plugin_values).length > 0,
    network_plugin_version: !isOfRepository && cluster.network_plugin_version !== '',
    network_plugin_repository:
      (!isOfRepository || given.startsWith('oci://')) && cluster.network_plugin_repository !== '',
  }).flatMap(([name, isIgnored]) =>
    isIgnored ? conflict(name, `"${name}" has no effect with "network_plugin: ${given}"`, `Leave "${name}" out`) : [],
  );
  if (!isOfRepository) return ignored;
  if (source.version === '')
    return [conflict('network_plugin', `The chart "${source.name}" has no version`, 'Set "network_plugin_version"')];
  const own = source.plugin?.conflicts(clusterNetwork(cluster), source.values) ?? [];
  return [...ignored, ...own.flatMap((one) => (one ? conflict(one.setting, one.message, one.help) : []))];
}
