import { clusterOf } from '../../cluster/balancer/api-cluster.ts';
import { type ObservedCluster, observeCluster } from '../../engine/rollout/observe-cluster.ts';
import { observedCluster } from '../../cluster/guards/cluster/observed.ts';
import { type ClusterStatus, clusterStatus } from '../../cluster/guards/availability/cluster-status.ts';
import { withDiagnosis } from '../../cluster/guards/availability/diagnosed-status.ts';
import type { System } from '../../system/system.ts';
import { createFailedRepairs } from '../gate/failed-repairs.ts';
import { loadInput } from '../input/load.ts';
import { problem } from '../problem.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { backupsPlay, createDiagnosing } from './diagnosis.ts';
import type { StatusOptions } from './options.ts';
import { show } from './show.ts';

/** A play without effect, to give the guards the same hosts and variables that other plays see. */
const path = 'hlb status';
const play = `- hosts: all
  gather_facts: false
  rolling: {guard: [api_backends, etcd_quorum]}
  tasks: [ping:]
`;

/** Runs `hlb status`, which shows the state of the cluster once or repeatedly, without changing anything. */
export async function status(options: StatusOptions, given: string, system: System): Promise<number> {
  const input = withOwnPlay(
    await loadInput([], options, system),
    path,
    play + (options.balancersOnly === true ? '' : backupsPlay),
  );
  return readOnlyRun({ input, options, system }, async ({ run, signal, refuse }) => {
    const [first, second] = input.playbooks.flatMap((playbook) => playbook.plays);
    if (first === undefined) throw new Error('The play of hlb status was not read');
    const sight = await observeCluster(run, first);
    if (!sight.ok) return refuse([problem('cli/nothing-to-ask', sight.error.message)]);
    const described = clusterOf(sight.value.cluster.hosts);
    if (!described.ok) return refuse([problem('cli/nothing-to-ask', described.error)]);
    const diagnose = createDiagnosing(run, second, options, createFailedRepairs(system));
    const observe = async () => withDiagnosis(await diagnose(), await lookNow(sight.value, options.min));
    return show(observe, { options, given, system, redactor: input.redactor, signal });
  });
}

async function lookNow({ cluster, observe }: ObservedCluster, least: number): Promise<ClusterStatus> {
  const observed = observedCluster(cluster, await observe());
  if (!observed.ok) throw new Error(observed.error);
  return clusterStatus({ ...observed.value, least });
}
