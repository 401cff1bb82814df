import { clusterOf } from '../../cluster/balancer/api-cluster.ts';
import { type ObservedCluster, observeCluster } from '../../engine/rollout/observe-cluster.ts';
import { observedCluster } from '../../cluster/guards/cluster/observed.ts';
import { type ClusterStatus, clusterStatus } from '../../cluster/guards/availability/cluster-status.ts';
import { type DiagnosedStatus, withDiagnosis } from '../../cluster/guards/availability/diagnosed-status.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { RunContext } from '../../engine/context.ts';
import type { System } from '../../system/system.ts';
import { createFailedRepairs } from '../gate/failed-repairs.ts';
import { type Input, loadInput } from '../input/load.ts';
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

/** Adds the plays that `createObserving` needs. */
export const withStatusPlays = (input: Input, { balancersOnly }: Pick<StatusOptions, 'balancersOnly'> = {}): Input =>
  withOwnPlay(input, path, play + (balancersOnly === true ? '' : backupsPlay));

/** Returns the function that reads the status, or why the inventory has no cluster to ask. */
export async function createObserving(
  run: RunContext,
  { playbooks }: Input,
  options: Pick<StatusOptions, 'min' | 'watch'>,
  system: System,
): Promise<Result<() => Promise<DiagnosedStatus>, string>> {
  const [first, second] = playbooks.flatMap((playbook) => playbook.plays);
  if (first === undefined) throw new Error('The play of hlb status was not read');
  const sight = await observeCluster(run, first);
  if (!sight.ok) return err(sight.error.message);
  const described = clusterOf(sight.value.cluster.hosts);
  if (!described.ok) return described;
  const diagnose = createDiagnosing(run, second, options, createFailedRepairs(system));
  return ok(async () => withDiagnosis(await diagnose(), await lookNow(sight.value, options.min)));
}

/** Runs `hlb status`, which shows the state of the cluster once or repeatedly, without changing anything. */
export async function status(options: StatusOptions, given: string, system: System): Promise<number> {
  const input = withStatusPlays(await loadInput([], options, system), options);
  return readOnlyRun({ input, options, system }, async ({ run, signal, refuse }) => {
    const observe = await createObserving(run, input, options, system);
    if (!observe.ok) return refuse([problem('cli/nothing-to-ask', observe.error)]);
    return show(observe.value, { options, given, system, redactor: input.redactor, signal });
  });
}

async function lookNow({ cluster, observe }: ObservedCluster, least: number): Promise<ClusterStatus> {
  const observed = observedCluster(cluster, await observe());
  if (!observed.ok) throw new Error(observed.error);
  return clusterStatus({ ...observed.value, least });
}
