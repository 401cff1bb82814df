import type { Task } from '../../project/playbook/tree.ts';
import { createShells } from '../connection/shells.ts';
import { notBegun } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { Call } from './call.ts';
import { isParallel, streamCalls, streamInParallel } from './call-stream.ts';
import { callsIn, finishTask } from './finish-task.ts';
import type { GroupListener } from './group-listener.ts';
import { namedBy, nothingKnown } from './observe.ts';
import { type Prepared, prepareTask } from './prepare.ts';
import { itemOf } from './prepare-call.ts';
import { continued } from './resume.ts';

/** A round of the event loop costs as much as a simple task, so a host handles several tasks before the next one's turn. */
const tasksPerTurn = 16;

/** Runs a group on one host: prepares all tasks first, then sends them in as few round trips as possible. */
export async function runGroupOnHost(
  tasks: readonly Task[],
  host: HostState,
  batch: BatchContext,
  listener: GroupListener,
  registerOn: readonly HostState[],
): Promise<void> {
  const shells = createShells(host, batch, listener.intend, { withdraw: listener.withdraw });
  const { takeTurn, inputs, options } = batch.play.run;
  for (let from = 0; from < tasks.length; ) {
    if (from > 0 && options.signal.aborted) return;
    if (from > 0) inputs.forget();
    const prepared: Prepared[] = [];
    let first: Call | undefined;
    for (const [offset, task] of tasks.slice(from).entries()) {
      const own = await prepareTask(task, from + offset, host, batch);
      const one = options.earlier === undefined ? own : continued(own, listener.earlier);
      // On the controller itself, earlier tasks may create the files that this task reads, so they must run first.
      if (one.inputs && first !== undefined && (await shells.isLocal(first))) break;
      prepared.push(one);
      if (endsPreparing(one)) break;
      if (first === undefined) {
        [first] = callsOf(one);
        // Connect early only for the first call: whether the later ones run is not certain yet.
        if (first !== undefined && isSureToAsk(first)) shells.ahead(first);
      }
      // The first turn ends after one task, so that all hosts are dialled early.
      if (offset % tasksPerTurn === 0) await takeTurn();
    }
    const calls = prepared.flatMap(callsOf);
    // A delegated task is alone in its group.
    const isSpread = calls[0]?.delegate !== undefined && isParallel(calls[0].task);
    const stream = isSpread ? streamInParallel(calls, shells, options.forks) : streamCalls(calls, shells);
    for (const one of prepared) {
      const index = from;
      const task = tasks[index];
      if (task === undefined) return;
      from += 1;
      const result = await finishTask(task, index, one, { host, batch, listener, shells, stream, registerOn });
      if (result.failure === notBegun || !(await listener.task(index, result))) return;
      if (index % tasksPerTurn === 0) await takeTurn();
      // The stream of a lost connection returns nothing more. With "ignore_unreachable", the remaining tasks are sent
      // again.
      if (result.lost !== undefined) break;
    }
  }
}

/** Returns whether a call certainly contacts its host when its turn comes. */
function isSureToAsk(call: Call): boolean {
  const isTriedAgain = call.task.until.length > 0 || call.task.retries !== undefined;
  return !isTriedAgain && namedBy(call, nothingKnown.facts).length > 0;
}

function callsOf(prepared: Prepared): readonly Call[] {
  return prepared.kind === 'calls' ? callsIn(prepared.calls) : [];
}

/**
 * Returns whether the tasks after this one must wait for its result: they must not run after a failure that is not
 * ignored.
 */
function endsPreparing(prepared: Prepared): boolean {
  if (prepared.kind === 'unknown') return true;
  if (prepared.kind === 'skipped' || prepared.ignoreErrors) return false;
  if (prepared.kind === 'failed') return true;
  return prepared.calls.some((call) => call.kind === 'failed' || itemOf(call)?.labelProblem !== undefined);
}
