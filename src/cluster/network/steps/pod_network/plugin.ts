import type { Manifest } from '../../../addons/addon.ts';
import type { Installed } from '../../../addons/host/installed.ts';
import type { PluginChart } from '../../source.ts';
import { versionObstacle } from '../../versions.ts';
import type { Work } from '../../../model/finding.ts';
import type { JsonObject } from '../../../../core/value.ts';
import { textAt } from '../../../objects/kube-objects.ts';
import { cniDirectory, type NodeNetwork } from '../../host/node-network.ts';
import { bridgeProblem, futureNodes, otherPlugin, overlapProblem, type Refused, refused } from './decide.ts';
import type { RunningPlugin } from './running.ts';

/** Decides about a plugin that comes as a chart or a manifest. */

export interface PluginSpec {
  /** The value of `network_plugin`. */
  readonly name: string;
  readonly source: PluginChart | Manifest;
  /** As in the record. */
  readonly origin: string;
  /** What the cluster has of it. */
  readonly installed: Partial<Pick<Installed, 'record' | 'release'>>;
  /** What `hlb plan` lists for it as an add-on. */
  readonly work: readonly Work[];
  /** The objects of a manifest; undefined if it was not read. */
  readonly objects: readonly JsonObject[] | undefined;
  readonly podSubnet: string;
  readonly hosts: readonly NodeNetwork[];
}

/** Finds what keeps the plugin from working on the hosts. */
export function hostProblem(spec: PluginSpec, running: RunningPlugin | undefined): Refused | undefined {
  const plugin = spec.source.kind === 'chart' ? spec.source.plugin : undefined;
  const bridged = bridgeProblem(spec.name, spec.hosts, running);
  if (bridged !== undefined || plugin === undefined) return bridged;
  // containerd uses the first file by name.
  const earlier = (host: NodeNetwork) => host.cni_files.filter((file) => file < plugin.cniFile);
  const host = spec.hosts.find((one) => !one.joined && earlier(one).length > 0);
  if (host === undefined) return overlapProblem(spec.podSubnet, futureNodes(spec.hosts, running?.nodes ?? []));
  return refused(
    `${host.node_name} must get ${spec.name}, but would use another plugin of ${cniDirectory}: ${earlier(host).join(', ')}`,
    'Remove the files if they are left over. If they are your pod network, set "network_plugin: none"',
  );
}

/** Reports whether the plugin of the inventory is the one that runs. */
function isRunning({ source, objects, installed: { release } }: PluginSpec, running: RunningPlugin): boolean {
  if (source.kind === 'chart')
    return release !== undefined && (source.location !== '' || release.chart === source.name);
  const ids = (objects ?? [])
    .filter(({ kind }) => kind === 'DaemonSet' || kind === 'Deployment')
    .map((one) => `${textAt(one, 'metadata', 'namespace') || 'default'}/${textAt(one, 'metadata', 'name')}`);
  return running.workloads.some(({ id }) => ids.includes(id));
}

/** Lists what is due on a running cluster, or refuses a second plugin. */
export function dueWork(spec: PluginSpec, running: RunningPlugin): readonly Work[] | Refused {
  const { name, source, origin } = spec;
  const { release, record } = spec.installed;
  const isKnown = source.kind === 'manifest' && (spec.objects === undefined || record?.origin === origin);
  const evidence = otherPlugin(spec.hosts, running);
  if (!isRunning(spec, running) && evidence === undefined)
    return [{ playbook: 'bootstrap.yml', reason: `the cluster does not have the network plugin ${name}` }];
  if (!isRunning(spec, running) && !isKnown)
    return refused(
      `"network_plugin" is ${name}, but the cluster has another plugin, or one that was installed in another way: ${evidence}`,
      'hlb never installs a second one. Set "network_plugin: none" to keep it, or see "hlb doc network_plugin"',
    );
  // A manifest that runs without a record was applied by hand. The next bootstrap.yml records it.
  if (source.kind === 'manifest') return record === undefined ? [] : spec.work;
  const obstacle = release && versionObstacle(source, release.version);
  return obstacle ? refused(obstacle, 'Set "network_plugin_version" to each minor version in turn') : spec.work;
}

/** Lists the DaemonSets of the plugin whose rollout can end; it cannot while a node is down. */
export function rolloutsOf({ source }: PluginSpec, running: RunningPlugin | undefined): readonly string[] {
  if (source.kind !== 'chart' || running === undefined || running.nodes.some(({ ready }) => !ready)) return [];
  return running.workloads
    .filter(({ id, release }) => release === source.release || id === source.plugin?.agent)
    .map(({ id }) => id);
}
