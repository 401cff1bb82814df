import { z } from 'zod';
import { patchesDirectory } from '../../kubeadm-config/files.ts';
import { needsKubeadm } from '../rules.ts';
import { etcdProblems, kubeadmProblems } from '../obstacles.ts';
import { answered, notAsked, type Versions } from '../../survey/state.ts';
import { sameVersion } from '../versions.ts';
import type { JsonObject } from '../../../core/value.ts';
import { etcdQuery } from '../../../ha/etcd-status.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { crictlWords } from '../../../host/crictl.ts';
import type { CommandQuery, Observation } from '../../../host/observation.ts';
import { run } from '../../../module/change.ts';
import type { Disrupts, Plan, Seen } from '../../../module/define.ts';
import { bool, choice, filledText, int, list, required, withDefault } from '../../../module/params.ts';
import { plan, refuse } from '../../../module/plan.ts';
import { componentDisrupts, healthOf, manifestQueryOf } from '../../control-plane/host/control-plane.ts';
import { adminKubeconfig, kubeletKubeconfig, preflightFlag } from '../../../module/kubernetes.ts';
import {
  clusterVersionOf,
  clusterVersionQuery,
  etcdOf,
  kubeNodesOf,
  kubeNodesQuery,
} from '../../survey/host/cluster-state.ts';
import { versionQueries, versionsOf } from '../../survey/host/node-state.ts';
import { defineStep } from '../../../modules/lib/step.ts';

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
    skip_phases: withDefault(list(filledText()), [], 'Phases that kubeadm skips, such as `addon`'),
    timeout: withDefault(int({ min: 1 }), 900, 'Time limit for kubeadm in seconds'),
  })
  .refine((p) => !p.ignore_preflight_errors.some((name) => name.toLowerCase() === 'all'), {
    error: 'Name the preflight errors to ignore: "all" also hides real conflicts',
    path: ['ignore_preflight_errors'],
  });
type Params = z.output<typeof params>;

const apiServer = manifestQueryOf('kube-apiserver');
const admin = file(adminKubeconfig);
const patches = file(patchesDirectory);

/** A worker has only its kubelet's kubeconfig, which may read the configuration of the cluster. */
const kubeconfigOf = (seen: Seen): string => (seen(admin).exists ? adminKubeconfig : kubeletKubeconfig);
const configQuery = (seen: Seen): CommandQuery => clusterVersionQuery(kubeconfigOf(seen));
const nodesQuery = kubeNodesQuery(undefined);

function queries(p: Params, seen: Seen): readonly Observation[] {
  const first = [admin, patches, ...versionQueries];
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

interface Found extends Versions {
  readonly cluster: string;
}

/** Returns the versions, or a string with the reason why one cannot be determined. */
function found(seen: Seen): Found | string {
  const cluster = clusterVersionOf(seen(configQuery(seen)));
  if (!cluster.answered) return cluster.reason;
  const versions = versionsOf(seen);
  return versions.answered ? { ...versions.value, cluster: cluster.value } : versions.reason;
}

const wantedOf = (p: Params): string => `v${p.version.replace(/^v/, '')}`;
const isDone = (p: Params, versions: Found): boolean => !needsKubeadm(wantedOf(p), versions.cluster, versions);

/** Returns why kubeadm must not start. */
function problemsOf(p: Params, seen: Seen, { cluster, kubeadm }: Found): readonly string[] {
  const etcd = isControlPlane(seen) ? etcdOf(seen(etcdQuery)) : notAsked;
  if (p.command === 'node' && !sameVersion(cluster, wantedOf(p))) {
    const early = `the cluster is ${cluster}: "apply" comes first, on one control plane`;
    return [early, ...(isControlPlane(seen) ? etcdProblems(etcd) : [])];
  }
  const nodes = looksAtNodes(p, seen) ? kubeNodesOf(seen(nodesQuery), undefined) : answered({});
  return kubeadmProblems({
    wanted: wantedOf(p),
    clusterVersion: cluster,
    kubeadm,
    isControlPlane: isControlPlane(seen),
    api: { nodes, etcd },
  });
}

function upgrade(p: Params, seen: Seen): readonly Change[] {
  const version = wantedOf(p);
  const flags = [
    `--etcd-upgrade=${p.etcd_upgrade}`,
    `--certificate-renewal=${p.certificate_renewal}`,
    // Without it, kubeadm writes manifests and kubelet's file without the patches.
    ...(seen(patches).exists ? [`--patches=${patchesDirectory}`] : []),
    ...(p.skip_phases.length === 0 ? [] : [`--skip-phases=${p.skip_phases.join()}`]),
    ...preflightFlag(p.ignore_preflight_errors),
  ];
  const words = p.command === 'apply' ? ['apply', version, '--yes'] : ['node'];
  const change = run(['kubeadm', 'upgrade', ...words, ...flags], {
    detach: true,
    timeoutMs: p.timeout * 1000,
    summary: `kubeadm upgrade ${words.slice(0, 2).join(' ')}`,
  });
  const fact = seen(apiServer);
  if (!fact.exists || p.skip_phases.includes('control-plane')) return [change];
  const healthy = healthOf('kube-apiserver', new TextDecoder().decode(fact.content));
  return [
    change,
    {
      kind: 'wait-until',
      until: { kind: 'successive', times: 2, of: healthy },
      timeoutMs: 120_000,
      intervalMs: 500,
      summary: `wait until ${healthy.url} answers ${healthy.statuses.join(' or ')}`,
      onTimeout: crictlWords('ps', '-a'),
    },
  ];
}

function disrupted(p: Params): readonly Disrupts[] {
  if (p.skip_phases.includes('control-plane')) return ['nothing'];
  return componentDisrupts(p.etcd_upgrade ? 'etcd' : 'kube-apiserver');
}

function resultOf(p: Params, seen: Seen, isUpgraded: boolean): JsonObject {
  const versions = found(seen);
  if (typeof versions === 'string') return {};
  const target = wantedOf(p);
  const due = !isUpgraded && !isDone(p, versions);
  return {
    version: target,
    cluster_version: isUpgraded ? target : versions.cluster,
    kubeadm_version: versions.kubeadm,
    kubelet_version: versions.kubelet,
    components: Object.fromEntries(
      Object.entries(versions.pods ?? {}).map(([name, version]) => [name, isUpgraded ? target : version]),
    ),
    due,
    problems: due ? [...problemsOf(p, seen, versions)] : [],
  };
}

/**
 * Performs one node's part of an upgrade, without its packages: replace kubeadm before it, and kubelet and kubectl
 * after it.
 */
export default defineStep({
  name: 'kubeadm_upgrade',
  summary: 'Upgrades the control plane of a cluster, or the part of it that runs on one node, to another version',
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
    if (!p.force && isDone(p, versions)) return plan([], { why: `this node is ${p.version} already` });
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
