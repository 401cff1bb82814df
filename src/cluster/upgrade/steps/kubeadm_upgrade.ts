import { z } from 'zod';
import { patchesDirectory } from '../../kubeadm-config/files.ts';
import { kubeletOrderRestored } from '../../kubeadm-config/host/kubelet-flag-order.ts';
import { kubeletFlagsIn } from '../../kubeadm-config/node.ts';
import { ignoredErrorsParam, skipFlag } from '../../membership/host/kubeadm-run.ts';
import { isOlder, minorOf, sameVersion } from '../../model/versions.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { run } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { outcomeFields, outputReturns } from '../../../modules/contract/output.ts';
import { choice, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import {
  adminKubeconfig,
  kubeletFlagsFile,
  kubeletKubeconfig,
  preflightFlag,
} from '../../../modules/contract/kubernetes.ts';
import { clusterVersionOf, clusterVersionQuery } from '../../objects/cluster-version.ts';
import { versionQueries, versionsOf } from '../host/versions.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  command: required(choice(['apply', 'node']), '`apply` on the first control plane, `node` on every other node'),
  version: required(z.string().regex(/^v1\.\d+\.\d+$/, 'Expected a version such as "v1.34.9"'), 'The new version'),
  ignore_preflight_errors: ignoredErrorsParam,
  skip_phases: withDefault(list(filledText()), [], 'Phases that kubeadm skips besides `control-plane` and `addon`'),
});
type Params = z.output<typeof params>;

const admin = file(adminKubeconfig);
const patches = file(patchesDirectory);
const kubeletFlags = textQuery(kubeletFlagsFile);

/** A worker has only its kubelet's kubeconfig, which may read the configuration of the cluster. */
const kubeconfigOf = (seen: Seen): string => (seen(admin).exists ? adminKubeconfig : kubeletKubeconfig);
const configQuery = (seen: Seen): CommandQuery => clusterVersionQuery(kubeconfigOf(seen));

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
  returns: z.object(outputReturns),
  farReaching: true,
  convergence: () => 'always',
  observe: (_, seen) => [
    admin,
    patches,
    kubeletFlags,
    ...versionQueries,
    ...(seen.maybe(admin) ? [configQuery(seen)] : []),
  ],
  plan: (p, seen) => {
    const [cluster, versions] = [clusterVersionOf(seen(configQuery(seen))), versionsOf(seen)];
    if (!cluster.answered) return refuse(cluster.reason);
    if (!versions.answered) return refuse(versions.reason);
    // The planner has checked the version skew and etcd, before the new kubeadm was installed.
    const { kubeadm } = versions.value;
    if (p.command === 'node' && !sameVersion(cluster.value, p.version))
      return refuse(`The cluster is ${cluster.value}: "apply" comes first, on one control plane`);
    if (minorOf(kubeadm) === minorOf(p.version) && !isOlder(kubeadm, p.version))
      return plan([upgrade(p, seen), ...kubeletOrderRestored(kubeletFlagsIn(textOf(seen, kubeletFlags)))]);
    return refuse(`Expected kubeadm ${p.version}, found ${kubeadm}`, { help: 'Install it, then run this again' });
  },
  result: (_p, _seen, _plan, done) => outcomeFields(done[0]),
});
