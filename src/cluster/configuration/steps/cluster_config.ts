import { z } from 'zod';
import { endpointInKubeconfig } from '../../balancer/endpoint/configmaps.ts';
import { unlistedName } from '../../balancer/endpoint/node.ts';
import { withAdopted } from '../../kubeadm-config/adopted.ts';
import { changesOf, type ClusterTarget, type Comparison, editsOf } from '../../kubeadm-config/comparison.ts';
import { addOnsOf, hasAddOn, kubeadmInput, rejection } from '../../kubeadm-config/documents.ts';
import { titleOf } from '../../kubeadm-config/describe.ts';
import { documentIn, recordIn, recordText } from '../../kubeadm-config/fields.ts';
import { patchesProxy, proxyPatchTarget } from '../../kubeadm-config/files.ts';
import { keysPathOfManifest } from '../../kubeadm-config/keys-path.ts';
import { flags } from '../../model/settings/types.ts';
import { filesOfOperator } from '../../kubeadm-config/needed-files.ts';
import {
  addOnOf,
  compareStored,
  ConfigMap,
  proxyPatchesField,
  renderedByKubeadm,
  type Stored,
  storedFields,
  withProxyPatches,
  Workload,
} from '../../kubeadm-config/stored.ts';
import { findingsOf, obstacle, onHost } from '../../model/finding.ts';
import { type Compared, settingsObstacles, unstoredKeys } from '../../kubeadm-config/rules.ts';
import { unsupportedChanges } from '../../kubeadm-config/unsupported.ts';
import { configuredEndpoint } from '../../model/settings/topology.ts';
import { minorOf, sameVersion, versionIn, versionText } from '../../model/versions.ts';
import { err, ok, type Result } from '../../../core/result.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { hashOf } from '../../../host/content.ts';
import type { Observation } from '../../../host/observation.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { noFileTexts } from '../../kubeadm-config/diffs.ts';
import { kubeNodesOf, kubeNodesQuery } from '../../objects/node-states.ts';
import { systemObject } from '../../objects/system-namespace.ts';
import { imageIn, manifestQueryOf, manifestText, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import {
  comparedPlan,
  erasesEdits,
  findingsField,
  findingsFor,
  kubeadmVersion,
  obstaclesBefore,
  obstaclesField,
  offeredField,
  offeredIn,
  onlyReports,
  rejected,
  renderQuery,
  refusalOf,
  settingsParams,
  sourceNeeds,
  type Sources,
  sourcesOf,
  withKubeadmInput,
} from '../../kubeadm-config/host/kubeadm-render.ts';
import { rollbackMessage } from '../../model/rollback-message.ts';
import { formerNames, formerNamesQuery, withFormerNames } from '../../kubeadm-config/host/former-names.ts';
import { kubeProxyQueries, readyProxyNodes } from '../../objects/kube-proxy.ts';
import { kubectlItems, kubectlObject, storeRecord } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { coreDnsReconfigured, kubeProxyReconfigured, overridden, storedProxy } from './cluster_config/add-ons.ts';
import { completing, missingObjectQueries, type Rendering } from './cluster_config/missing-objects.ts';
import { type ClusterRecord, clusterRecordIn, damagedRecord, patchesKey, recordName } from './cluster_config/record.ts';

const params = z.strictObject({
  state: required(
    choice(['compared', 'applied', 'upgraded', 'recorded', 'completed']),
    '`compared` only reports. `applied` changes what differs. `upgraded` gives the add-ons the version of the control planes, once all have it. `recorded` notes what kubeadm has just written, so that it is no hand edit. `completed` writes the objects and permissions of kubeadm that are missing or damaged',
  ),
  ...settingsParams,
});
type Params = z.output<typeof params>;

const mapNames = ['kubeadm-config', 'kubelet-config', 'kube-proxy', 'coredns', recordName];
const mapsQuery = systemObject('configmap', ...mapNames);
const NamedMap = z.object({ metadata: z.object({ name: z.string() }), data: ConfigMap.shape.data.default({}) });
const workloadOf = (addOn: 'kube-proxy' | 'coredns') =>
  systemObject(addOn === 'coredns' ? 'deployment' : 'daemonset', addOn);
const apiServer = [manifestQueryOf('kube-apiserver'), stoppedQueryOf('kube-apiserver')];
const usedKeys = (seen: Seen) => keysPathOfManifest(manifestText('kube-apiserver', seen));
const Running = z.object({
  kubernetesVersion: z.string(),
  controlPlaneEndpoint: z.string().default(''),
  apiServer: z.object({ extraArgs: flags }).optional().catch(undefined),
});

interface Live extends ClusterRecord {
  readonly stored: Stored;
  readonly running: z.output<typeof Running>;
  /** The endpoint of kube-proxy; empty without one. */
  readonly proxyEndpoint: string;
}

function liveOf(p: Params, seen: Seen): Result<Live, string> {
  const maps = kubectlItems(seen(mapsQuery), NamedMap);
  const workloads = new Map(addOnsOf(p.cluster).map((one) => [one, kubectlObject(seen(workloadOf(one)), Workload)]));
  const failed = [maps, ...workloads.values()].find((one) => !one.ok);
  if (failed?.ok === false) return err(`kubectl did not read the configuration of the cluster: ${failed.error}`);
  const [cluster, kubelet, proxy, dns, applied = {}] = mapNames.map((name) =>
    maps.ok ? maps.value.find(({ metadata }) => metadata.name === name)?.data : undefined,
  );
  const { record, damagedKeys } = clusterRecordIn(applied);
  const read = (addOn: 'kube-proxy' | 'coredns', more = {}) => {
    const found = workloads.get(addOn);
    if (found?.ok !== true || found.value === undefined) return undefined;
    // Without the setting, the number may be that of an autoscaler.
    const { replicas = 1 } = found.value.spec;
    return addOnOf(
      found.value,
      addOn === 'coredns' && p.cluster.dns_replicas !== undefined ? { ...more, replicas } : more,
    );
  };
  const clusterConfiguration = cluster?.['ClusterConfiguration'] ?? '';
  const running = documentIn(clusterConfiguration, Running);
  if (running === undefined)
    return err('Expected a ClusterConfiguration with a version in the ConfigMap kubeadm-config');
  const ofProxy = read('kube-proxy');
  const ofDns = read('coredns', { Corefile: dns?.['Corefile'] ?? '' });
  const configuration = proxy?.['config.conf'];
  const stored = {
    clusterConfiguration,
    kubeletConfiguration: kubelet?.['kubelet'] ?? '',
    kubeProxy: ofProxy === undefined || configuration === undefined ? undefined : { configuration, ...ofProxy },
    coreDns: ofDns === undefined ? undefined : { ...ofDns, patches: record[patchesKey] ?? '' },
  };
  // A DaemonSet does not tell which patches made it.
  const proxyPatches = recordIn(record['kube-proxy'])?.get(JSON.stringify(proxyPatchesField));
  return ok({
    stored: withProxyPatches(stored, typeof proxyPatches === 'string' ? proxyPatches : ''),
    running,
    record,
    damagedKeys,
    proxyEndpoint: endpointInKubeconfig(proxy?.['kubeconfig.conf'] ?? ''),
  });
}

function patchesHash({ patches }: Sources, target = 'corednsdeployment'): string {
  const own = patches.filter(({ name }) => name.startsWith(target));
  return own.length === 0 ? '' : hashOf('sha256', JSON.stringify(own));
}

const proxyPatchesHash = (sources: Sources, seen: Seen): string =>
  patchesProxy(seen(kubeadmVersion).stdout) ? patchesHash(sources, proxyPatchTarget) : '';

function inputOf(p: Params, sources: Sources, seen: Seen, { running }: Pick<Live, 'running'>): string {
  const kubeadm = seen(kubeadmVersion).stdout.trim();
  const situation = {
    version: minorOf(kubeadm) === minorOf(running.kubernetesVersion) ? running.kubernetesVersion : kubeadm,
    endpoint: running.controlPlaneEndpoint,
    apiServerFlags: running.apiServer?.extraArgs,
    files: sources.files,
    hasEncryptionFile: seen(file(p.cluster.encryption_file)).exists,
  };
  return kubeadmInput(withFormerNames(p.cluster, seen), p.node, situation, { kubelet: 'common', patches: 'patches' });
}

function renderQueryOf(p: Params, sources: Sources, seen: Seen, live: Live) {
  // In a dry run, kubeadm looks for its kubeconfig in the directory of its output.
  const body = [
    `ln -s ${adminKubeconfig} out/admin.conf`,
    'phase upload-config all --dry-run',
    ...addOnsOf(p.cluster).map((one) => `echo ---; phase addon ${one} --print-manifest`),
  ];
  return renderQuery(inputOf(p, sources, seen, live), sources.patches, body.join('\n'), '', onlyReports(p));
}

/** The version comes from the API server, since the ConfigMap may be what is missing. */
function renderingOf(p: Params, sources: Sources, seen: Seen): Rendering | undefined {
  const version = versionIn(imageIn(manifestText('kube-apiserver', seen) ?? '') ?? '');
  if (version === undefined) return undefined;
  const running = {
    kubernetesVersion: versionText(version),
    controlPlaneEndpoint: configuredEndpoint(p.cluster) ?? '',
  };
  return { ...p, input: inputOf(p, sources, seen, { running }), patches: sources.patches };
}

function completionQueries(p: Params, sources: Sources, seen: Seen): readonly Observation[] {
  const first = [kubeadmVersion, file(p.cluster.encryption_file), formerNamesQuery, ...apiServer];
  const rendering = first.every((one) => seen.maybe(one) !== undefined) ? renderingOf(p, sources, seen) : undefined;
  return rendering === undefined ? first : [...first, ...missingObjectQueries(rendering, seen)];
}

export function queries(p: Params, sources: Sources, seen: Seen): readonly Observation[] {
  if (p.state === 'completed') return completionQueries(p, sources, seen);
  const pods = ['applied', 'upgraded'].includes(p.state) && hasAddOn(p.cluster, 'kube-proxy') ? kubeProxyQueries : [];
  const first = [
    kubeadmVersion,
    file(p.cluster.encryption_file),
    formerNamesQuery,
    ...(p.before === undefined ? [] : apiServer),
    mapsQuery,
    ...addOnsOf(p.cluster).map(workloadOf),
    ...pods,
    ...(p.state === 'upgraded' ? [kubeNodesQuery(undefined)] : []),
  ];
  if (p.state === 'recorded' || first.some((one) => seen.maybe(one) === undefined)) return first;
  const live = liveOf(p, seen);
  return live.ok && seen(kubeadmVersion).code === 0 ? [...first, renderQueryOf(p, sources, seen, live.value)] : first;
}

interface ComparedCluster extends Compared {
  readonly comparisons: readonly Comparison<ClusterTarget>[];
  readonly live: Live;
  readonly wanted: Stored;
}

const unreadable = (name: string): string => `Expected YAML in the ConfigMap ${name}, but it is missing or damaged`;

/** Returns a string if the settings are rejected, or if the cluster gave no answer. */
export function compared(p: Params, sources: Sources, seen: Seen): ComparedCluster | string {
  const live = liveOf(p, seen);
  if (!live.ok) return live.error;
  if (seen(kubeadmVersion).code !== 0) return 'Expected kubeadm on a control plane, found none';
  const places = { ...p.cluster.places, ...p.node.places };
  const { code, stdout, stderr } = seen(renderQueryOf(p, sources, seen, live.value));
  if (code === rejected) return rejection(stderr, places);
  const rendered = renderedByKubeadm(stdout, patchesHash(sources), p.cluster);
  const wanted = rendered && withProxyPatches(rendered, proxyPatchesHash(sources, seen));
  if (wanted === undefined)
    return 'Expected the ConfigMaps kubeadm-config and kubelet-config in the dry run of kubeadm';
  const [ofLive, ofWanted] = [storedFields(live.value.stored), storedFields(wanted)];
  if (!ofLive.ok) return unreadable(ofLive.error);
  if (!ofWanted.ok) return `kubeadm did not render the ConfigMap ${ofWanted.error}`;
  const { offered, ...fields } = withAdopted(p.cluster, {
    live: ofLive.value,
    wanted: ofWanted.value,
    applied: new Map([...ofLive.value.keys()].map((one) => [one, recordIn(live.value.record[one])])),
  });
  const [kubeadm, running] = [seen(kubeadmVersion).stdout.trim(), live.value.running.kubernetesVersion];
  const ofProxy = versionIn(live.value.stored.kubeProxy?.image ?? '')?.minor ?? minorOf(running);
  const comparisons = compareStored(p.cluster, fields);
  return {
    of: 'cluster',
    comparisons,
    unsupported: unsupportedChanges(p, comparisons, running),
    offered,
    places,
    versions: { kubeadm, running, wanted: p.cluster.kubernetes_version },
    // kubeadm upgrades the add-ons with the last control plane.
    isBetweenVersions: minorOf(kubeadm) !== minorOf(running) || ofProxy !== minorOf(running),
    live: live.value,
    wanted,
  };
}

const keysProblem = (p: Params, found: Compared | string, seen: Seen): string | undefined =>
  typeof found === 'string' ? undefined : unstoredKeys(found, usedKeys(seen), erasesEdits(p));

/** The ConfigMap is the last that a move changes. Until then, nodes may need the name of the old endpoint. */
function unmovedEndpoint(p: Params, seen: Seen): string | undefined {
  const live = liveOf(p, seen);
  const stored = live.ok ? live.value.running.controlPlaneEndpoint : '';
  if (stored === '' || unlistedName(stored, p) === undefined) return undefined;
  return `the cluster stores the endpoint ${stored}, and the inventory says ${p.cluster.endpoint}`;
}

/** A move by hand often forgets kube-proxy, which then depends on the old endpoint. */
function unmovedProxy(p: Params, seen: Seen): string | undefined {
  const live = liveOf(p, seen);
  const used = live.ok ? live.value.proxyEndpoint : '';
  if (used === '' || used === p.cluster.endpoint) return undefined;
  return `kube-proxy reaches the API at ${used}, and the inventory says ${p.cluster.endpoint}`;
}

function recorded(live: Live, entries: readonly (readonly [string, string])[]): readonly Change[] {
  if (live.damagedKeys.length === 0 && entries.every(([key, text]) => (live.record[key] ?? '') === text)) return [];
  const stored = storeRecord(recordName, { ...live.record, ...Object.fromEntries(entries) });
  // The repair of the record counts as a change, unlike its upkeep.
  return [{ ...stored, quiet: live.damagedKeys.length === 0 }];
}

function recording(p: Params, sources: Sources, seen: Seen): Plan {
  const live = liveOf(p, seen);
  if (!live.ok) return refuse(live.error);
  const stored = withProxyPatches(live.value.stored, proxyPatchesHash(sources, seen));
  const patches = patchesHash(sources);
  const fields = storedFields({ ...stored, coreDns: stored.coreDns && { ...stored.coreDns, patches } });
  if (!fields.ok) return refuse(unreadable(fields.error));
  const texts = [...fields.value].map(([target, one]) => [target, recordText(one)] as const);
  return plan(recorded(live.value, [...texts, [patchesKey, patches]]));
}

function kubeadmRun(input: string, { patches }: Sources, body: string, summary: string): Change {
  const { script, env } = withKubeadmInput(input, patches, body);
  return runShell(script, { env, summary, touches: ['kubernetes'], timeoutMs: 300_000 });
}

function changing(
  p: Params,
  sources: Sources,
  seen: Seen,
  cluster: ComparedCluster,
  target: ClusterTarget,
): Change | string {
  const input = inputOf(p, sources, seen, cluster.live);
  const phase = (words: string) => kubeadmRun(input, sources, `phase ${words}`, `kubeadm init phase ${words}`);
  const [{ kubeProxy: former, coreDns }, next] = [cluster.live.stored, cluster.wanted.kubeProxy];
  const seconds = p.cluster.return_seconds;
  if (target === 'kubeadm-config') return phase('upload-config kubeadm');
  if (target === 'kubelet-config') return phase('upload-config kubelet');
  // In an upgrade, kubeadm migrates a Corefile that the inventory does not state.
  const { overridable, stated = {} } = cluster.wanted.coreDns ?? {};
  const ofUpgrade = Object.keys(stated).length > 0 ? stated : undefined;
  const ofDns = p.state === 'upgraded' ? ofUpgrade : overridable;
  const keeps = target === 'coredns' ? ofDns : p.cluster.addon_overrides[target];
  const install = [phase(`addon ${target}`), ...overridden(target, keeps ?? {})];
  if (target === 'coredns' && coreDns && keeps !== undefined) return coreDnsReconfigured(install, coreDns, seconds);
  if (target === 'coredns' || former === undefined || next === undefined)
    return { kind: 'transaction', summary: `install ${titleOf(target)}`, do: install, verify: [], undo: [] };
  const nodes = readyProxyNodes(seen);
  const isPatched = former.patches !== '' || next.patches !== '';
  const store = p.state === 'upgraded' || isPatched ? install : storedProxy(next);
  return nodes.ok ? kubeProxyReconfigured({ store, isPatched, former, nodes: nodes.value, seconds }) : nodes.error;
}

function changingAll(
  p: Params,
  sources: Sources,
  seen: Seen,
  cluster: ComparedCluster,
): Result<readonly Change[], string> {
  const changes = targetsOf(p, cluster).map((target) => changing(p, sources, seen, cluster, target));
  const problem = changes.find((one) => typeof one === 'string');
  return problem === undefined ? ok(changes.filter((one) => typeof one !== 'string')) : err(problem);
}

/** The plan has one change for each of these, in this order. */
const targetsOf = (p: Params, { comparisons }: ComparedCluster): readonly ClusterTarget[] =>
  p.state === 'upgraded'
    ? addOnsOf(p.cluster)
    : comparisons.flatMap((one) => (changesOf(one, erasesEdits(p)).length > 0 ? one.target : []));

function applying(p: Params, sources: Sources, seen: Seen): Plan {
  const cluster = compared(p, sources, seen);
  if (typeof cluster === 'string') return refuse(cluster);
  const obstacles = settingsObstacles('configure', cluster, erasesEdits(p));
  if (obstacles.length > 0) return refusalOf(obstacles);
  const changes = changingAll(p, sources, seen, cluster);
  if (!changes.ok) return refuse(changes.error);
  const due = targetsOf(p, cluster);
  const settled = cluster.comparisons.filter((one) => due.includes(one.target) || editsOf(one).length === 0);
  const texts = settled.flatMap((one) => [
    [one.target, recordText(due.includes(one.target) ? one.wanted : one.live)] as const,
    ...(one.target === 'coredns' ? [[patchesKey, patchesHash(sources)] as const] : []),
  ]);
  const all = [...changes.value, ...recorded(cluster.live, texts)];
  return plan(all, all.length === 0 ? { why: 'no setting of the cluster is pending' } : {});
}

/** "kubeadm upgrade" would skip this without a word while a mirror pod is out of date. Its code is that of "kubeadm init". */
function upgrading(p: Params, sources: Sources, seen: Seen): Plan {
  const nodes = kubeNodesOf(seen(kubeNodesQuery(undefined)), undefined);
  if (!nodes.answered) return refuse(nodes.reason);
  const wanted = p.cluster.kubernetes_version;
  if (
    !p.cluster.control_planes.every(({ node_name: name }) => sameVersion(nodes.value[name]?.version ?? wanted, wanted))
  )
    return plan([], { why: 'the add-ons follow the last control plane' });
  const cluster = compared(p, sources, seen);
  if (typeof cluster === 'string') return refuse(cluster);
  const images = ({ kubeProxy, coreDns }: Stored): string => [kubeProxy?.image, coreDns?.image].join();
  if (images(cluster.live.stored) === images(cluster.wanted)) return plan([], { why: 'the add-ons are upgraded' });
  const changes = changingAll(p, sources, seen, cluster);
  if (!changes.ok) return refuse(changes.error);
  const observe = (now: Seen) => queries({ ...p, state: 'recorded' }, sources, now);
  return plan(changes.value, { then: { observe, plan: (now) => recording(p, sources, now) } });
}

/** Runs on one control plane. `kubeadm_config` does the same for the files of each node. */
function obstaclesIn(p: Params, seen: Seen, compare: () => ReturnType<typeof compared>) {
  const unmoved = p.before === 'configure' ? unmovedEndpoint(p, seen) : undefined;
  if (unmoved !== undefined) {
    const reason = `The certificates would lose a name that nodes may use: ${unmoved}`;
    return onHost(p.node.name, [obstacle('settings/pending', reason, 'Run "hlb play move-endpoint.yml" first')]);
  }
  return obstaclesBefore(p, () => {
    const found = compare();
    return (p.before === 'upgrade' ? keysProblem(p, found, seen) : undefined) ?? found;
  });
}

export default defineStep({
  name: 'cluster_config',
  summary: "Compares kubeadm's ConfigMaps, kube-proxy and CoreDNS with the inventory, and changes them with a rollback",
  params,
  returns: z.object({
    findings: findingsField,
    obstacles: obstaclesField,
    offered: offeredField,
    keys_problem: z.string().optional().meta({
      description: 'With `before: join`: why a new control plane would not read the encryption keys of this host',
    }),
    former_names: z.array(z.string()).optional().meta({
      description: 'With `before: join`: the names of old endpoints that a new control plane must keep too',
    }),
    needed_files: z.array(z.string()).optional().meta({
      description:
        'With `before: join`: the paths that a new control plane needs, and that neither kubeadm nor hlb brings',
    }),
  }),
  convergence: (p) => (p.state === 'compared' ? 'reads' : 'converges'),
  needs: (p: Params) => sourceNeeds(p),
  observe: (p, seen, inputs) => queries(p, sourcesOf(p, inputs), seen),
  plan: (p, seen, inputs) => {
    const sources = sourcesOf(p, inputs);
    if (p.state === 'completed') {
      const rendering = renderingOf(p, sources, seen);
      return rendering ? completing(rendering, seen) : refuse('Expected a version in the image of the API server');
    }
    if (p.state === 'upgraded') return upgrading(p, sources, seen);
    if (p.state === 'compared') return comparedPlan(obstaclesIn(p, seen, () => compared(p, sources, seen)));
    return p.state === 'applied' ? applying(p, sources, seen) : recording(p, sources, seen);
  },
  result: (p, seen, made, done, inputs, { diff }) => {
    if (p.state === 'compared') {
      const found = compared(p, sourcesOf(p, inputs), seen);
      const reason = unmovedEndpoint(p, seen) ?? unmovedProxy(p, seen);
      const move = reason === undefined ? [] : findingsOf([() => ({ playbook: 'move-endpoint.yml', reason })], [p]);
      const ofRecord =
        typeof found === 'string' || found.isBetweenVersions ? [] : findingsOf([() => damagedRecord(found.live)], [p]);
      const stored = typeof found === 'string' || p.before !== 'join' ? [] : [found.live.stored, found.wanted];
      const [keys, problem] = p.before === 'join' ? [usedKeys(seen), keysProblem(p, found, seen)] : [];
      const brought = { ...p.cluster, encryption_file: keys ?? p.cluster.encryption_file };
      const needed = [...new Set(stored.flatMap((one) => filesOfOperator(brought, one.clusterConfiguration)))];
      return {
        findings: [...move, ...ofRecord, ...findingsFor(p, found, diff && onlyReports(p) ? noFileTexts : undefined)],
        ...(p.before !== undefined && { obstacles: obstaclesIn(p, seen, () => found) }),
        ...offeredIn(found),
        ...(problem !== undefined && { keys_problem: problem }),
        ...(p.before === 'join' && formerNames(seen).length > 0 && { former_names: formerNames(seen) }),
        ...(needed.length > 0 && { needed_files: needed }),
      };
    }
    const at = done.findIndex(({ status }) => status === 'failed');
    const [change, outcome] = [made.kind === 'plan' ? made.changes[at] : undefined, done[at]];
    if (change?.kind !== 'transaction' || change.undo.length === 0 || outcome?.status !== 'failed')
      return { findings: [] };
    const cluster = compared(p, sourcesOf(p, inputs), seen);
    const addOn = typeof cluster === 'string' ? undefined : targetsOf(p, cluster)[at];
    if (addOn === undefined) return { findings: [] };
    const changed = p.state === 'upgraded' ? 'version and settings' : 'settings';
    return { findings: [], failed: true, msg: rollbackMessage(titleOf(addOn), outcome.stderr, changed) };
  },
});
