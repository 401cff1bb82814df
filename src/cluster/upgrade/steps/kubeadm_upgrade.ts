import { z } from 'zod';
import { patchesDirectory } from '../../kubeadm-config/files.ts';
import { ignoredErrorsParam, skipFlag } from '../../membership/host/kubeadm-run.ts';
import { etcdProblems, kubeadmProblems } from '../obstacles.ts';
import { answered, notAsked } from '../../survey/state.ts';
import { sameVersion } from '../versions.ts';
import { etcdQuery } from '../../../ha/etcd-status.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import type { CommandQuery, Observation } from '../../../host/observation.ts';
import { run } from '../../../module/change.ts';
import type { Seen } from '../../../module/define.ts';
import { choice, filledText, list, required, withDefault } from '../../../module/params.ts';
import { plan, refuse } from '../../../module/plan.ts';
import { manifestQueryOf } from '../../control-plane/host/control-plane.ts';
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

const params = z.strictObject({
  command: required(choice(['apply', 'node']), '`apply` on the first control plane, `node` on every other node'),
  version: required(z.string().regex(/^v1\.\d+\.\d+$/, 'Expected a version such as "v1.34.9"'), 'The new version'),
  ignore_preflight_errors: ignoredErrorsParam,
  skip_phases: withDefault(list(filledText()), [], 'Phases that kubeadm skips besides `control-plane` and `addon`'),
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

/** Returns why kubeadm must not start. */
function problemsOf(p: Params, seen: Seen, cluster: string, kubeadm: string): readonly string[] {
  const etcd = isControlPlane(seen) ? etcdOf(seen(etcdQuery)) : notAsked;
  if (p.command === 'node' && !sameVersion(cluster, p.version)) {
    const early = `the cluster is ${cluster}: "apply" comes first, on one control plane`;
    return [early, ...(isControlPlane(seen) ? etcdProblems(etcd) : [])];
  }
  const nodes = looksAtNodes(p, seen) ? kubeNodesOf(seen(nodesQuery), undefined) : answered({});
  return kubeadmProblems({
    wanted: p.version,
    clusterVersion: cluster,
    kubeadm,
    isControlPlane: isControlPlane(seen),
    api: { nodes, etcd },
  });
}

function upgrade(p: Params, seen: Seen): Change {
  const flags = [
    // Without it, kubeadm writes kubelet's file without the patches.
    ...(seen(patches).exists ? [`--patches=${patchesDirectory}`] : []),
    ...skipFlag([...p.skip_phases, 'control-plane', 'addon']),
    ...preflightFlag(p.ignore_preflight_errors),
  ];
  const words = p.command === 'apply' ? ['apply', p.version, '--yes'] : ['node'];
  return run(['kubeadm', 'upgrade', ...words, ...flags], {
    detach: true,
    timeoutMs: 900_000,
    summary: `kubeadm upgrade ${words.slice(0, 2).join(' ')}`,
  });
}

/** Restarts nothing: `control_plane_upgrade` replaces the static pods, and `cluster_config` the add-ons. */
export default defineStep({
  name: 'kubeadm_upgrade',
  summary: 'Runs the phases of `kubeadm upgrade` that hlb leaves to kubeadm, which must have the new version',
  params,
  farReaching: true,
  convergence: () => 'always',
  observe: queries,
  plan: (p, seen) => {
    const [cluster, versions] = [clusterVersionOf(seen(configQuery(seen))), versionsOf(seen)];
    if (!cluster.answered) return refuse(cluster.reason);
    if (!versions.answered) return refuse(versions.reason);
    if (p.command === 'apply' && !isControlPlane(seen))
      return refuse('This host is not a control plane: "apply" runs on one of them', {
        help: 'Use "command: node" here',
      });
    const problems = problemsOf(p, seen, cluster.value, versions.value.kubeadm);
    if (problems.length === 0) return plan([upgrade(p, seen)]);
    return refuse(`The upgrade to ${p.version} cannot begin: ${problems.join('; ')}`);
  },
});
