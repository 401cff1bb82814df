import { z } from 'zod';
import { clusterNetwork, NetworkCluster, pluginAddon, type PluginSource, pluginSource } from '../source.ts';
import { Finding, type Work } from '../../model/finding.ts';
import { ok } from '../../../core/result.ts';
import type { JsonObject } from '../../../core/value.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { isLocal } from '../../addons/addon.ts';
import { addonWork, compare } from '../../addons/compare.ts';
import { fileNeeds, filesOf, originOf } from '../../addons/files.ts';
import { askHelm } from '../../addons/host/helm.ts';
import { type Installed, placeOf, readOne } from '../../addons/host/installed.ts';
import { readManifest } from '../../addons/host/render.ts';
import { type Ask, answerOf, fail, questionsOf } from '../../addons/inquiry.ts';
import { secretsField } from '../../addons/record.ts';
import { bool, choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { type NodeNetwork, nodeNetwork } from '../host/node-network.ts';
import { defineStep } from '../../model/step.ts';
import { decideBridge, otherPlugin, type Refused, refused } from './pod_network/decide.ts';
import { dueWork, hostProblem, type PluginSpec, rolloutsOf } from './pod_network/plugin.ts';
import { refusalChange, refusalQueries, refusalWork } from './pod_network/policies.ts';
import { clusterQueries, type RunningPlugin, runningPlugin } from './pod_network/running.ts';

const params = z.strictObject({
  cluster: clusterParam(NetworkCluster),
  before: withDefault(
    choice(['install', 'join', 'plan']),
    'install',
    '`install`: the plugin is installed or updated next; `join`: only hosts join; `plan`: report findings instead of refusing',
  ),
  hosts: withDefault(computed(z.array(nodeNetwork)), [], 'Results of `node_network`'),
  cluster_exists: required(bool(), 'Whether there is a cluster; the task must then run on one of its control planes'),
  overwrite_edits: withDefault(bool(), false, 'Whether values of the chart that were set by hand may be erased'),
});
type Params = z.output<typeof params>;

function asksCluster({ cluster, cluster_exists: exists, before }: Params): boolean {
  const { kind } = pluginSource(cluster);
  return exists && kind !== 'none' && (kind !== 'bridge' || before !== 'plan');
}

/** A manifest is downloaded only before an installation. */
const offlineFolderOf = ({ cluster, before }: Params): string =>
  before === 'install' && pluginSource(cluster).kind === 'manifest' ? cluster.offline_folder : '';

/** What the plugin needs of the controller, of the contact and of the cluster, read before the first change. */
interface Found {
  readonly installed: Installed | undefined;
  readonly objects: readonly JsonObject[] | undefined;
}

function readPlugin(p: Params, ask: Ask, inputs: Inputs): Found {
  const addon = pluginAddon(p.cluster);
  if (addon === undefined || p.before === 'join') return { installed: undefined, objects: undefined };
  const { source } = addon;
  const helm = source.kind === 'chart' && p.before === 'install' ? askHelm(ask, p.cluster) : undefined;
  const [files] = filesOf(source, inputs, offlineFolderOf(p)).map((one) => (one.ok ? one.value : fail(one.error)));
  const isRead = source.kind === 'manifest' && (p.before === 'install' || isLocal(source));
  const objects = isRead ? readManifest(ask, source, files).objects.map(({ object }) => object) : undefined;
  const installed = p.cluster_exists ? readOne(ask, placeOf(addon), 'brief') : undefined;
  // It fails on a machine for which hlb has no helm.
  helm?.();
  return { installed, objects };
}

interface Decided {
  readonly kind: 'decided';
  readonly fields: JsonObject;
  readonly work?: readonly Work[];
  readonly warning?: string;
}

const unshown = (error: string): Refused =>
  refused(`kubectl did not show the network of the cluster: ${error}`, 'See "hlb status"');

/** A run that was interrupted after "kubeadm init" leaves a cluster that has had no network yet. */
function isNewNetwork(
  { before, cluster_exists: exists, hosts }: Params,
  running: RunningPlugin | undefined,
  { installed }: Found,
): boolean {
  if (before !== 'install' || running === undefined) return before === 'install' && !exists;
  const hasFiles = hosts.some(({ joined, cni_files: files }) => joined && files.length > 0);
  return (
    !hasFiles && !running.hasBridge && installed?.release === undefined && otherPlugin(hosts, running) === undefined
  );
}

function decisionOf(p: Params, seen: Seen, inputs: Inputs): Decided | Refused {
  const running = asksCluster(p) ? runningPlugin(pluginSource(p.cluster), seen) : ok(undefined);
  if (!running.ok) return unshown(running.error);
  const found = answerOf(seen, (ask) => readPlugin(p, ask, inputs));
  if (!found.ok)
    return refused(`The network plugin cannot be compared: ${found.error}`, 'See "hlb doc network_plugin"');
  const network = decideNetwork(p, found.value, inputs, running.value);
  if (network.kind === 'refused') return network;
  const change = refusalChange(p, seen, isNewNetwork(p, running.value, found.value));
  if (!change.ok) return unshown(change.error);
  if (change.value === undefined) return network;
  const work = [...(network.work ?? []), ...(p.before === 'plan' ? [refusalWork(change.value)] : [])];
  return { ...network, fields: { ...network.fields, policy_refusal: change.value }, work };
}

function decideNetwork(
  p: Params,
  { installed, objects }: Found,
  inputs: Inputs,
  running: RunningPlugin | undefined,
): Decided | Refused {
  const { hosts } = p;
  const { network_plugin: name, pod_subnet: podSubnet } = p.cluster;
  const version = installed?.release?.version;
  const [source, addon] = [pluginSource(p.cluster, version), pluginAddon(p.cluster, version)];
  if ('location' in source && addon !== undefined) {
    const origin = p.before === 'join' ? '' : originOf(source, inputs);
    const comparison = installed && compare(addon, installed, origin);
    const work = installed && comparison ? addonWork(addon, installed, comparison) : [];
    const spec = { name, source, origin, objects, podSubnet, hosts, work, installed: installed ?? {} };
    return decidePlugin(p, spec, running, comparison?.releaseEdits.map(({ reason }) => reason) ?? []);
  }
  if (source.kind === 'none' || p.before === 'plan') return { kind: 'decided', fields: {} };
  const kubeProxy = clusterNetwork(p.cluster).proxyMode !== undefined;
  const found = decideBridge({ podSubnet, kubeProxy, hosts }, running);
  if (found.kind === 'refused') return found;
  if (found.kind === 'bridge') return { kind: 'decided', fields: { install: 'bridge', pod_subnet: found.podSubnet } };
  const warning = `The cluster keeps its network plugin (${found.evidence}) and does not get "bridge". Set "network_plugin: none" to confirm this`;
  return { kind: 'decided', fields: {}, warning };
}

function annotationsOf(source: PluginSource, hosts: readonly NodeNetwork[]): JsonObject {
  const annotate = source.kind === 'chart' ? source.plugin?.annotations : undefined;
  return annotate ? Object.fromEntries(hosts.map((host) => [host.node_name, annotate(host.addresses)])) : {};
}

/** `edits` are the values that were set with Helm. */
function decidePlugin(
  p: Params,
  spec: PluginSpec,
  running: RunningPlugin | undefined,
  edits: readonly string[],
): Decided | Refused {
  const { source } = spec;
  const problem = hostProblem(spec, running);
  if (problem !== undefined) return problem;
  const common = { install: 'plugin', annotations: annotationsOf(source, spec.hosts) };
  if (p.before === 'join') return { kind: 'decided', fields: common };
  const work = running === undefined ? [] : dueWork(spec, running);
  if ('kind' in work) return work;
  if (p.before === 'plan') return { kind: 'decided', fields: common, work };
  if (edits.length > 0 && !p.overwrite_edits)
    return refused(
      `The network plugin has values that hlb did not set, and would lose them: ${edits.join('; ')}`,
      'Add them to "network_plugin_values", as "hlb plan" shows, or erase them with "--allow drift/network"',
    );
  const { release } = spec.installed;
  const needsNamespace =
    source.kind === 'chart' && source.namespace !== 'kube-system' && (release === undefined || work.length > 0);
  const fields = {
    rollouts: rolloutsOf(spec, running),
    running_version: release?.version ?? '',
    namespace: needsNamespace ? source.namespace : '',
  };
  return { kind: 'decided', fields: { ...common, ...fields } };
}

/** Runs before the first change, so that no cluster is created whose pods could not reach each other. */
export default defineStep({
  name: 'pod_network',
  summary: 'Decides which pod network a cluster gets, and refuses one that cannot work on its nodes',
  downloads: true,
  params,
  returns: z.object({
    install: z.string().meta({ description: '"bridge", "plugin" or "none"; "none" too if another plugin stays' }),
    pod_subnet: z.string().meta({ description: 'Ranges of the pods of the bridge; otherwise empty' }),
    annotations: z
      .record(z.string(), z.record(z.string(), z.string()))
      .meta({ description: 'The annotations that the plugin needs, by the name of the Node' }),
    policy_refusal: z.enum(['present', 'absent']).optional().meta({
      description: 'The state that the admission policy against unenforced NetworkPolicies must get, if it must change',
    }),
    namespace: z.string().meta({ description: 'The namespace to create for the chart; empty if it needs none' }),
    secrets: secretsField,
    running_version: z.string().meta({ description: 'The version of its release; empty without one' }),
    rollouts: z.array(z.string()).meta({ description: 'The DaemonSets to wait for, as NAMESPACE/NAME' }),
    findings: z.array(Finding).meta({ description: 'What `hlb plan` lists, for the module `due`' }),
  }),
  needs: (p) => {
    const source = pluginSource(p.cluster);
    return 'location' in source && p.before !== 'join' ? fileNeeds(source, offlineFolderOf(p)) : [];
  },
  observe: (p, seen, inputs) => [
    ...(asksCluster(p) ? clusterQueries(pluginSource(p.cluster)) : []),
    ...refusalQueries(p),
    ...questionsOf(seen, (ask) => readPlugin(p, ask, inputs)),
  ],
  plan: (p, seen, inputs) => {
    const found = decisionOf(p, seen, inputs);
    if (found.kind === 'refused' && p.before !== 'plan') return refuse(found.message, { help: found.help });
    const warnings = found.kind === 'decided' && found.warning !== undefined ? [found.warning] : [];
    return plan([], { why: 'deciding changes nothing', warnings });
  },
  result: (p, seen, _plan, _done, inputs, { host }) => {
    const found = decisionOf(p, seen, inputs);
    const plugin = answerOf(seen, (ask) => readPlugin(p, ask, inputs));
    const work: readonly Work[] =
      found.kind === 'refused' ? [{ kind: 'optional', reason: `${found.message}. ${found.help}` }] : (found.work ?? []);
    return {
      install: 'none',
      pod_subnet: '',
      annotations: {},
      namespace: '',
      running_version: '',
      secrets: plugin.ok ? (plugin.value.installed?.record?.secrets ?? []) : [],
      rollouts: [],
      ...(found.kind === 'decided' && found.fields),
      findings: work.map((one): Finding => ({ host, kind: 'due', ...one })),
    };
  },
});
