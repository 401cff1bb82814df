import pLimit from 'p-limit';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isList, type Value } from '../../core/value.ts';
import { OMIT } from '../../language/expr/api.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { type BatchContext, outermost, type RunContext } from '../context.ts';
import { reportHandlersNotRun } from '../events/emit.ts';
import { type HostState, isActive, isOut } from '../host-state.ts';
import { takeUpPending } from '../play/notifications.ts';
import { type OpenPlay, openPlay, partsOf } from '../play/open-play.ts';
import { batchesOf } from '../play/serial.ts';
import { runRollout } from '../rollout/rollout.ts';
import { flush, runEntries } from './entries.ts';
import { isLastPlay, leaveHosts } from './leave-hosts.ts';

/** The decision after a play: run the next plays or stop. */
export type Onward = 'go-on' | 'stop';

/**
 * Runs a play. Returns an error only for failures that no host caused. As in Ansible, the run ends if all hosts of a
 * batch failed.
 */
export async function runPlay(run: RunContext, play: Play): Promise<Result<Onward, Failure>> {
  const opened = await openPlay(run, play);
  if (!opened.ok) return opened;
  if (opened.value === undefined) return ok('go-on');
  const done = await runOpened(run, play, opened.value);
  reportHandlersNotRun(opened.value.context);
  return done;
}

async function runOpened(
  run: RunContext,
  play: Play,
  { context, ordered, evaluate }: OpenPlay,
): Promise<Result<Onward, Failure>> {
  const { options } = run;
  const { clock, emit } = options;
  const { hosts, playId } = context;
  for (const host of hosts) takeUpPending(host, context);
  const serial: Value[] = [];
  for (const term of play.serial) {
    const value = await evaluate(term);
    if (!value.ok) return value;
    if (value.value !== OMIT) serial.push(...(isList(value.value) ? value.value : [value.value]));
  }
  const batches = batchesOf(ordered, serial);
  if (!batches.ok) return err({ reason: 'module-refused', message: batches.error, retry: 'permanent', at: play.at });
  if (play.rolling !== undefined) {
    const batchOf = (some: readonly HostState[]): BatchContext => ({ play: context, hosts: some, size: some.length });
    const done = await runRollout(
      { rolling: play.rolling, entries: partsOf(context).flat(), batchOf },
      hosts,
      batchOf(hosts),
      (some) => runBatch(batchOf(some)),
    );
    if (!done.ok) return done;
    return ok(run.halted === undefined ? 'go-on' : 'stop');
  }
  for (const [index, batch] of batches.value.entries()) {
    if (options.signal.aborted) break;
    // Hosts that failed in an earlier play still count towards the size of their batch.
    const some = batch.filter(isActive);
    if (some.length === 0) continue;
    if (play.serial.length > 0) {
      emit({
        type: 'batch-start',
        at: clock.now(),
        playId,
        kind: 'serial',
        index: index + 1,
        total: batches.value.length,
        hosts: some.map((host) => host.name),
      });
    }
    await runBatch({ play: context, hosts: some, size: batch.length });
    if (play.serial.length > 0 && isLastPlay(play, run)) await leaveHosts(some, run);
    if (run.halted !== undefined) return ok('stop');
    // As in Ansible, the next batch starts unless all hosts of this one failed. Exceeding max_fail_percentage fails all
    // hosts.
    if (batch.length === some.length && some.every(isOut)) return ok('stop');
    if (hosts.some((host) => host.stopped?.kind === 'ended' && host.stopped.scope === 'play')) break;
  }
  return ok('go-on');
}

/** Runs the sections of a play in order. Handlers run after pre_tasks, after roles and tasks, and after post_tasks. */
async function runBatch(batch: BatchContext): Promise<void> {
  const { settings } = batch.play;
  const parts = partsOf(batch.play);
  const through = async (hosts: readonly HostState[]): Promise<void> => {
    for (const entries of parts) {
      await runEntries(entries, hosts, batch, outermost);
      await flush(batch, hosts, outermost);
    }
  };
  if (settings.strategy === 'linear') return through(batch.hosts);
  const limit = pLimit(batch.play.run.options.forks);
  await Promise.all(batch.hosts.map((host) => limit(() => through([host]))));
}
