import { isAbsolute } from 'node:path';
import { isLocal } from '../../addons/addon.ts';
import { pluginSource } from '../../network/source.ts';
import type { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import type { SettingProblem } from '../../model/settings/problem.ts';

/** Finds the missing files of settings that only some operations read. */
export function missingFiles(
  cluster: ClusterModel,
  nodes: readonly NodeModel[],
  exists: (path: string) => boolean,
): readonly SettingProblem[] {
  const source = pluginSource(cluster);
  // A name without "." and "/" is no file, but a misspelled plugin.
  const isFile = 'location' in source && isLocal(source) && /[./]/.test(cluster.network_plugin);
  const named = {
    before_node: nodes.map((node) => node.before_node),
    after_node: nodes.map((node) => node.after_node),
    plan_checks: nodes.map((node) => node.plan_checks),
    kube_vip_manifest: cluster.lb_placement === 'kube_vip' ? nodes.map((node) => node.kube_vip_manifest) : [],
    network_plugin: isFile ? [source.location] : [],
  };
  return Object.entries(named).flatMap(([name, paths]) =>
    [...new Set(paths)]
      .filter((path) => path !== '' && !exists(path))
      .map((path) => ({
        code: 'cluster/bad-file',
        path: [name],
        message: `"${name}" names "${path}", but there is no such file`,
        help: isAbsolute(path) ? 'Correct the path, or add the file' : `Write "{{ inventory_dir }}/${path}"`,
      })),
  );
}
