import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { etcdLookOf, etcdQuery } from '../../ha/etcd-status.ts';
import { command, file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { CommandQuery, Observation } from '../../host/observation.ts';
import { run } from '../../module/change.ts';
import { defineModule, type Disrupts, type Plan, type Seen } from '../../module/define.ts';
import { bool, choice, filledText, int, list, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { componentDisrupts, components, healthOf, imageIn, manifestQueryOf } from '../lib/control-plane.ts';
import { complaintOf, kubectlObject, kubectlQuery } from '../lib/kubectl.ts';
import { adminKubeconfig, kubeletKubeconfig, preflightFlag } from '../../module/kubernetes.ts';
import {
  compareVersions,
  type KubernetesVersion,
  upgradeProblems,
  versionIn,
  versionText,
} from '../lib/kubernetes-version.ts';

const params = z
  .strictObject({
    command: required(
      choice(['plan', 'apply', 'node']),
      '`apply` upgrades the cluster and its first control plane, `node` every other node, `plan` only reports',
    ),
    version: required(
      filledText().refine((version) => /^v?1\.\d+\.\d+$/.test(version), {
        error: 'Expected a version such as "v1.34.9"',
      }),
      'Version of Kubernetes to upgrade to',
    ),
    force: withDefault(bool(), false, 'Run kubeadm although the node has the version already'),
    etcd_upgrade: withDefault(bool(), true, 'Upgrade etcd to the version that kubeadm ships for this release'),
    certificate_renewal: withDefault(bool(), true, 'Renew the certificates during the upgrade'),
    ignore_preflight_errors: withDefault(
      list(filledText()),
      [],
      'Names of preflight errors to ignore; "all" hides real conflicts and is refused',
    ),
    timeout: withDefault(int({ min: 1 }), 900, 'Time limit for kubeadm in seconds'),
  })
  .refine((p) => !p.ignore_preflight_errors.some((name) => name.toLowerCase() === 'all'), {
    error: 'Name the preflight errors to ignore: "all" also hides real conflicts',
    path: ['ignore_preflight_errors'],
  });
type Params = z.output<typeof params>;

const apiServer = manifestQueryOf('kube-apiserver');
const kubeadm = command(['kubeadm', 'version', '-o', 'short'], { answers: 'any' });
const kubelet = command(['kubelet', '--version'], { answers: 'any' });
const admin = file(adminKubeconfig);

/** A worker has only its kubelet's kubeconfig, which may read the configuration of the cluster. */
const kubeconfigOf = (seen: Seen): string => (seen(admin).exists ? adminKubeconfig : kubeletKubeconfig);
const configQuery = (seen: Seen): CommandQuery =>
  kubectlQuery(kubeconfigOf(seen), ['--namespace=kube-system', 'get', 'configmap', 'kubeadm-config', '-o', 'json']);
const nodesQuery = kubectlQuery(adminKubeconfig, ['get', 'nodes', '-o', 'json']);

const ConfigMap = z.looseObject({ data: z.looseObject({ ClusterConfiguration: z.string() }) });
const Nodes = z.looseObject({
  items: z
    .array(
      z.looseObject({
        metadata: z.looseObject({ name: z.string() }),
        status: z.looseObject({ nodeInfo: z.looseObject({ kubeletVersion: z.string() }) }),
      }),
    )
    .min(1),
});

function queries(p: Params, seen: Seen): readonly Observation[] {
  const first = [admin, kubeadm, kubelet, ...components.map(manifestQueryOf)];
  if (seen.maybe(admin) === undefined || seen.maybe(apiServer) === undefined) return first;
  return [
    ...first,
    configQuery(seen),
    ...(isControlPlane(seen) ? [etcdQuery] : []),
    ...(looksAtNodes(p, seen) ? [nodesQuery] : []),
  ];
}

const isControlPlane = (seen: Seen): boolean => seen(apiServer).exists;
/** Whether the versions of all nodes matter, which a worker may not list. */
const looksAtNodes = (p: Params, seen: Seen): boolean => p.command !== 'node' && isControlPlane(seen);

interface Found {
  readonly cluster: KubernetesVersion;
  readonly kubeadm: KubernetesVersion;
  readonly kubelet: KubernetesVersion;
  /** The versions of the static pods, except etcd, which has its own version. */
  readonly pods: ReadonlyMap<string, KubernetesVersion>;
}

/** Returns the versions, or a string with the reason why one cannot be determined. */
function found(seen: Seen): Found | string {
  const config = kubectlObject(seen(configQuery(seen)), ConfigMap);
  if (!config.ok) return `kubectl did not read the configuration of the cluster: ${config.error}`;
  const text = config.value?.data.ClusterConfiguration ?? '';
  const cluster = versionIn(/^kubernetesVersion: .*$/m.exec(text)?.[0] ?? '');
  if (cluster === undefined) return 'The configuration of the cluster names no version';
  const [ofKubeadm, ofKubelet] = [seen(kubeadm), seen(kubelet)].map((fact) =>
    fact.code === 0 ? versionIn(fact.stdout) : undefined,
  );
  if (ofKubeadm === undefined) return `kubeadm does not report its version: ${complaintOf(seen(kubeadm))}`;
  if (ofKubelet === undefined) return `kubelet does not report its version: ${complaintOf(seen(kubelet))}`;
  const pods = components.flatMap((name): readonly (readonly [string, KubernetesVersion])[] => {
    const fact = seen(manifestQueryOf(name));
    const version =
      name === 'etcd' || !fact.exists ? undefined : versionIn(imageIn(new TextDecoder().decode(fact.content)) ?? '');
    return version === undefined ? [] : [[name, version]];
  });
  return { cluster, kubeadm: ofKubeadm, kubelet: ofKubelet, pods: new Map(pods) };
}

const wantedOf = (p: Params): KubernetesVersion => versionIn(p.version) ?? { minor: 0, patch: 0 };

/**
 * Reports whether the upgrade is complete. On a control plane, the static pods and the cluster's configuration must
 * have the version. On a worker, kubeadm writes nothing with a version, so it is complete when kubelet, which is
 * replaced later, has the version.
 */
function isDone(p: Params, seen: Seen, { cluster, kubelet: own, pods }: Found): boolean {
  const has = (version: KubernetesVersion): boolean => compareVersions(version, wantedOf(p)) === 0;
  return has(cluster) && (isControlPlane(seen) ? [...pods.values()].every(has) : has(own));
}

/** Returns why kubeadm must not start. kubeadm itself does not check etcd and hangs if a member is down. */
function problemsOf(p: Params, seen: Seen, versions: Found): readonly string[] {
  const wanted = wantedOf(p);
  const nodes = looksAtNodes(p, seen) ? kubectlObject(seen(nodesQuery), Nodes) : undefined;
  if (nodes?.ok === false) return [`kubectl did not list the nodes: ${nodes.error}`];
  const kubelets = (nodes?.value?.items ?? []).flatMap(({ metadata, status }) => {
    const version = versionIn(status.nodeInfo.kubeletVersion);
    return version === undefined ? [] : [{ node: metadata.name, version }];
  });
  const isEarly = p.command === 'node' && compareVersions(versions.cluster, wanted) !== 0;
  const etcd = isControlPlane(seen) ? etcdLookOf(seen(etcdQuery)) : undefined;
  const sick = etcd?.kind === 'members' ? etcd.members.filter((one) => !one.healthy || one.learner) : [];
  return [
    ...(isEarly
      ? [`the cluster is ${versionText(versions.cluster)}: "apply" comes first, on one control plane`]
      : upgradeProblems({ ...versions, wanted, kubelets })),
    ...(etcd?.kind === 'unknown' ? [`etcd gave no answer: ${etcd.reason}`] : []),
    ...sick.map((one) => `the etcd member ${one.name || one.id} does not vote: ${one.problem ?? 'it is a learner'}`),
  ];
}

function upgrade(p: Params, seen: Seen): readonly Change[] {
  const version = versionText(wantedOf(p));
  const flags = [
    `--etcd-upgrade=${p.etcd_upgrade}`,
    `--certificate-renewal=${p.certificate_renewal}`,
    ...preflightFlag(p.ignore_preflight_errors),
  ];
  const words = p.command === 'apply' ? ['apply', version, '--yes'] : ['node'];
  const change = run(['kubeadm', 'upgrade', ...words, ...flags], {
    detach: true,
    timeoutMs: p.timeout * 1000,
    summary: `kubeadm upgrade ${words.slice(0, 2).join(' ')}`,
  });
  const fact = seen(apiServer);
  if (!fact.exists) return [change];
  const healthy = healthOf('kube-apiserver', new TextDecoder().decode(fact.content));
  return [
    change,
    {
      kind: 'wait-until',
      until: { kind: 'successive', times: 2, of: healthy },
      timeoutMs: 120_000,
      intervalMs: 500,
      summary: `wait until ${healthy.url} answers ${healthy.statuses.join(' or ')}`,
      onTimeout: ['crictl', 'ps', '-a'],
    },
  ];
}

function disrupted(p: Params): readonly Disrupts[] {
  return componentDisrupts(p.etcd_upgrade ? 'etcd' : 'kube-apiserver');
}

function resultOf(p: Params, seen: Seen, isUpgraded: boolean): JsonObject {
  const versions = found(seen);
  if (typeof versions === 'string') return {};
  const target = versionText(wantedOf(p));
  const due = !isUpgraded && !isDone(p, seen, versions);
  return {
    version: target,
    cluster_version: isUpgraded ? target : versionText(versions.cluster),
    kubeadm_version: versionText(versions.kubeadm),
    kubelet_version: versionText(versions.kubelet),
    components: Object.fromEntries(
      [...versions.pods].map(([name, version]) => [name, isUpgraded ? target : versionText(version)]),
    ),
    due,
    problems: due ? [...problemsOf(p, seen, versions)] : [],
  };
}

/**
 * Performs one node's part of an upgrade, without its packages: replace kubeadm before it, and kubelet and kubectl
 * after it.
 */
export default defineModule({
  name: 'kubeadm_upgrade',
  summary: 'Upgrades the control plane of a cluster, or the part of it that runs on one node, to another version',
  examples: [
    'kubeadm_upgrade:\n  command: plan\n  version: v1.34.9',
    'kubeadm_upgrade:\n  command: apply\n  version: v1.34.9',
    'kubeadm_upgrade:\n  command: node\n  version: v1.34.9',
  ],
  params,
  returns: z.object({
    version: z.string().meta({ description: 'The wanted version' }),
    cluster_version: z.string().meta({ description: 'Version in the configuration of the cluster' }),
    kubeadm_version: z.string().meta({ description: 'Version of the installed kubeadm' }),
    kubelet_version: z.string().meta({ description: 'Version of the installed kubelet' }),
    components: z
      .record(z.string(), z.string())
      .meta({ description: 'Versions of the static pods of the control plane; empty on a worker' }),
    due: z.boolean().meta({ description: 'Whether this node still has to be upgraded' }),
    problems: z.array(z.string()).meta({ description: 'Reasons that prevent the upgrade' }),
  }),
  farReaching: true,
  convergence: (p) => (p.command === 'plan' ? 'reads' : p.force ? 'always' : 'converges'),
  observe: queries,
  plan: (p, seen): Plan => {
    const versions = found(seen);
    if (typeof versions === 'string') return refuse(versions);
    if (p.command === 'plan') return plan([], { why: 'the upgrade was only planned' });
    if (!p.force && isDone(p, seen, versions)) return plan([], { why: `this node is ${p.version} already` });
    if (p.command === 'apply' && !isControlPlane(seen))
      return refuse('This host is not a control plane: "apply" runs on one of them', {
        help: 'Use "command: node" here',
      });
    const problems = problemsOf(p, seen, versions);
    if (problems.length === 0) return plan(upgrade(p, seen));
    return refuse(`The upgrade to ${p.version} cannot begin: ${problems.join('; ')}`);
  },
  result: (p, seen, _plan, done) => resultOf(p, seen, done.length > 0 && done.every((one) => one.status === 'done')),
  disrupts: (p, made, seen) =>
    made.kind === 'plan' && made.changes.length > 0 && isControlPlane(seen) ? disrupted(p) : ['nothing'],
  mayDisrupt: (p) => (p?.command === 'plan' ? ['nothing'] : p === undefined ? ['etcd', 'api_server'] : disrupted(p)),
});
