import { z } from 'zod';
import {
  type Chart,
  clusterNetwork,
  helmDownload,
  isUrl,
  type Manifest,
  NetworkCluster,
  pluginSource,
} from '../source.ts';
import { downloadInFolder, downloadOnNode } from '../../model/offline-paths.ts';
import { Finding, type Work } from '../../model/finding.ts';
import { architectureOf } from '../../model/machine/systems.ts';
import { ok, type Result } from '../../../core/result.ts';
import type { JsonObject } from '../../../core/value.ts';
import { command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { Inputs, Need } from '../../../modules/contract/need.ts';
import { bool, choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { programPath } from '../../objects/kube-access.ts';
import { documentsOf, itemsOf } from '../../objects/kube-objects.ts';
import { downloadedText, downloadQuery, inputText } from '../../objects/manifest-source.ts';
import { type NodeNetwork, nodeNetwork } from '../host/node-network.ts';
import { defineStep } from '../../model/step.ts';
import { decideBridge, otherPlugin, type Refused, refused } from './pod_network/decide.ts';
import { dueWork, hostProblem, type PluginSpec, rolloutsOf } from './pod_network/plugin.ts';
import { refusalChange, refusalQueries, refusalWork } from './pod_network/policies.ts';
import { clusterQueries, type RunningPlugin, runningPlugin } from './pod_network/running.ts';
import { chartSteps, manifestSteps, noSteps, recordOf, stepReturns } from './pod_network/steps.ts';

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

const programs = command(['sh', '-c', `${programPath}; uname -m; ! command -v helm >/dev/null || echo helm`], {
  answers: [{ code: 0, lines: String.raw`^\w+$`, least: 1 }],
});

function asksCluster({ cluster, cluster_exists: exists, before }: Params): boolean {
  const { kind } = pluginSource(cluster);
  return exists && kind !== 'none' && (kind !== 'bridge' || before !== 'plan');
}

/** Returns what is read before the first change: a file of the controller, or the URL of a manifest. */
function readsOf({ cluster, before }: Params): { readonly need?: Need & { kind: 'file' }; readonly url?: string } {
  const source = pluginSource(cluster);
  if (before === 'join' || !('location' in source) || source.location === '') return {};
  if (!isUrl(source.location))
    return { need: { kind: 'file', src: source.location, ...(source.kind === 'manifest' && { inMemory: true }) } };
  if (source.kind !== 'manifest' || before !== 'install') return {};
  if (cluster.offline_folder === '') return { url: source.location };
  return {
    need: { kind: 'file', src: `${cluster.offline_folder}/${downloadInFolder(source.location)}`, inMemory: true },
  };
}

const asksPrograms = (p: Params): boolean => p.before === 'install' && pluginSource(p.cluster).kind === 'chart';

function objectsOf(p: Params, seen: Seen, inputs: Inputs): Result<readonly JsonObject[] | undefined, string> {
  const { need, url } = readsOf(p);
  const text =
    url !== undefined ? downloadedText(url, seen(downloadQuery(url))) : need && ok(inputText(inputs(need).content));
  if (!text?.ok) return text ?? ok(undefined);
  const documents = documentsOf(text.value);
  return documents.ok ? ok(documents.value.flatMap(itemsOf)) : documents;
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
function isNewNetwork({ before, cluster_exists: exists, hosts }: Params, running: RunningPlugin | undefined): boolean {
  if (before !== 'install' || running === undefined) return before === 'install' && !exists;
  const hasFiles = hosts.some(({ joined, cni_files: files }) => joined && files.length > 0);
  return !hasFiles && !running.hasBridge && running.release === undefined && otherPlugin(hosts, running) === undefined;
}

function decisionOf(p: Params, seen: Seen, inputs: Inputs): Decided | Refused {
  const running = asksCluster(p) ? runningPlugin(pluginSource(p.cluster), seen) : ok(undefined);
  if (!running.ok) return unshown(running.error);
  const network = decideNetwork(p, seen, inputs, running.value);
  if (network.kind === 'refused') return network;
  const change = refusalChange(p, seen, isNewNetwork(p, running.value));
  if (!change.ok) return unshown(change.error);
  if (change.value === undefined) return network;
  const work = [...(network.work ?? []), ...(p.before === 'plan' ? [refusalWork(change.value)] : [])];
  return { ...network, fields: { ...network.fields, policy_refusal: change.value }, work };
}

function decideNetwork(p: Params, seen: Seen, inputs: Inputs, running: RunningPlugin | undefined): Decided | Refused {
  const { hosts } = p;
  const { network_plugin: name, pod_subnet: podSubnet } = p.cluster;
  const source = pluginSource(p.cluster, running?.release?.version);
  if (source.kind === 'chart' || source.kind === 'manifest') {
    const objects = source.kind === 'manifest' ? objectsOf(p, seen, inputs) : ok(undefined);
    if (!objects.ok)
      return refused(`The manifest of "network_plugin" cannot be read: ${objects.error}`, 'Correct "network_plugin"');
    const { need } = readsOf(p);
    const origin = need && !isUrl(source.location) ? `sha256:${inputs(need).content.sha256}` : source.location;
    return decidePlugin(p, seen, { name, source, origin, objects: objects.value, podSubnet, hosts }, running);
  }
  if (source.kind === 'none' || p.before === 'plan') return { kind: 'decided', fields: {} };
  const kubeProxy = clusterNetwork(p.cluster).proxyMode !== undefined;
  const found = decideBridge({ podSubnet, kubeProxy, hosts }, running);
  if (found.kind === 'refused') return found;
  if (found.kind === 'bridge') return { kind: 'decided', fields: { install: 'bridge', pod_subnet: found.podSubnet } };
  const warning = `The cluster keeps its network plugin (${found.evidence}) and does not get "bridge". Set "network_plugin: none" to confirm this`;
  return { kind: 'decided', fields: {}, warning };
}

function annotationsOf(source: Chart | Manifest, hosts: readonly NodeNetwork[]): JsonObject {
  const annotate = source.kind === 'chart' ? source.plugin?.annotations : undefined;
  return annotate ? Object.fromEntries(hosts.map((host) => [host.node_name, annotate(host.addresses)])) : {};
}

function decidePlugin(p: Params, seen: Seen, spec: PluginSpec, running: RunningPlugin | undefined): Decided | Refused {
  const { source } = spec;
  const problem = hostProblem(spec, running);
  if (problem !== undefined) return problem;
  const common = { install: 'plugin', annotations: annotationsOf(source, spec.hosts) };
  if (p.before === 'join') return { kind: 'decided', fields: common };
  const work = running === undefined ? [] : dueWork(spec, running);
  if ('kind' in work) return work;
  if (p.before === 'plan') return { kind: 'decided', fields: common, work };
  const edits = work.filter(({ kind }) => kind === 'drift').map(({ reason }) => reason);
  if (edits.length > 0 && !p.overwrite_edits)
    return refused(
      `The network plugin has values that hlb did not set, and would lose them: ${edits.join('; ')}`,
      'Add them to "network_plugin_values", as "hlb plan" shows, or erase them with "--allow drift/network"',
    );
  const record = recordOf({ origin: spec.origin, values: source.kind === 'chart' ? source.values : {} });
  const fields = { ...common, record, rollouts: rolloutsOf(spec, running) };
  const isOffline = p.cluster.offline_folder !== '';
  if (source.kind === 'manifest') {
    const isApplied = running?.record !== undefined && work.length === 0;
    return { kind: 'decided', fields: { ...fields, ...manifestSteps(source, isOffline), is_applied: isApplied } };
  }
  const isSettled = running?.release !== undefined && work.length === 0;
  if (isSettled && (source.location === '' || running.record !== undefined)) return { kind: 'decided', fields };
  const [machine = '', hasHelm] = seen(programs).stdout.trim().split('\n');
  const architecture = architectureOf(machine);
  const archive = helmDownload(p.cluster, architecture);
  if (hasHelm === undefined && archive === undefined)
    return refused(`The host has no helm, and hlb knows none for ${machine}`, 'Install helm, or set "helm_archive"');
  const helm =
    hasHelm === undefined && archive
      ? { ...archive, ...(isOffline && { url: downloadOnNode(archive.url) }), member: `linux-${architecture}/helm` }
      : null;
  return { kind: 'decided', fields: { ...fields, ...chartSteps(source, isOffline), helm } };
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
    ...stepReturns,
    rollouts: z.array(z.string()).meta({ description: 'The DaemonSets to wait for, as NAMESPACE/NAME' }),
    findings: z.array(Finding).meta({ description: 'What `hlb plan` lists, for the module `due`' }),
  }),
  needs: (p) => [readsOf(p).need ?? []].flat(),
  observe: (p) => {
    const { url } = readsOf(p);
    return [
      ...(asksCluster(p) ? clusterQueries(pluginSource(p.cluster)) : []),
      ...refusalQueries(p),
      ...(asksPrograms(p) ? [programs] : []),
      ...(url === undefined ? [] : [downloadQuery(url)]),
    ];
  },
  plan: (p, seen, inputs) => {
    const found = decisionOf(p, seen, inputs);
    if (found.kind === 'refused' && p.before !== 'plan') return refuse(found.message, { help: found.help });
    const warnings = found.kind === 'decided' && found.warning !== undefined ? [found.warning] : [];
    return plan([], { why: 'deciding changes nothing', warnings });
  },
  result: (p, seen, _plan, _done, inputs, { host }) => {
    const found = decisionOf(p, seen, inputs);
    const work: readonly Work[] =
      found.kind === 'refused' ? [{ kind: 'optional', reason: `${found.message}. ${found.help}` }] : (found.work ?? []);
    return {
      install: 'none',
      pod_subnet: '',
      annotations: {},
      ...noSteps,
      rollouts: [],
      ...(found.kind === 'decided' && found.fields),
      findings: work.map((one): Finding => ({ host, kind: 'due', ...one })),
    };
  },
});
