import { setMaxListeners } from 'node:events';
import type { Emit, HostCounts } from '../../core/events.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { JournalError } from '../journal/journal.ts';
import type { RunOptions } from '../options.ts';
import { clearMarks } from './clear-marks.ts';
import { findConfirmationWithoutTerminal } from './confirmations.ts';
import { endInterims, interimsText } from './end-interims.ts';
import { createExitCode } from './exit-code.ts';
import { runPlay } from './play.ts';
import { findHostsWithoutPython } from './python.ts';
import { createRunContext } from './run-context.ts';
import { nextPlay } from './steps.ts';

export interface RunOutcome {
  readonly exitCode: number;
  readonly hosts: Readonly<Record<string, HostCounts>>;
}

/** Called before each play, and without a play after the last one. It stops the run by setting `halted`. */
export type Gate = (run: RunContext, play: Play | undefined) => Promise<void>;

/** Called with the exit code of a run that has done its work, while its connections are still open. */
export type BeforeClose = (exitCode: number) => Promise<void>;

/** Runs all plays of the playbooks, emits events and closes all connections. */
export async function run(given: RunOptions, gate?: Gate, beforeClose?: BeforeClose): Promise<RunOutcome> {
  const { clock, journal } = given;
  const signal = journal.failed === undefined ? given.signal : AbortSignal.any([given.signal, journal.failed]);
  // Each host adds a listener, and Node warns about more than ten.
  setMaxListeners(0, signal);
  const options = { ...given, signal };
  const began = clock.monotonic();
  const isOperation = options.playbooks.every(({ plays }) => plays.every(({ operation }) => operation !== undefined));
  const decided = createExitCode({ isOperation, signal: options.signal, pending: options.pendingCode === true });
  const emit: Emit = (event) => {
    decided.note(event);
    if (event.type === 'batch-start') {
      const { at, index, total, hosts } = event;
      journal.write([{ kind: 'batch', at, index, total, hosts: [...hosts] }]);
    }
    options.emit(event);
  };
  const context = createRunContext({ ...options, emit });
  const { pool } = context;
  const playbooks = options.playbooks.map((playbook) => playbook.path);
  emit({ type: 'run-start', runId: options.runId, at: clock.now(), playbooks, check: options.check });
  let cannotBegin = false;
  let endedEarly = false;
  try {
    await endInterims(context, options.signal);
    const withoutPython = await findHostsWithoutPython(context);
    for (const { message, place } of withoutPython)
      emit({ type: 'warning', severity: 'error', at: clock.now(), message, place });
    cannotBegin = withoutPython.length > 0;
    endedEarly = cannotBegin;
    const unanswerable = await findConfirmationWithoutTerminal(context);
    if (unanswerable !== undefined) {
      emit({ type: 'warning', severity: 'error', at: clock.now(), ...unanswerable });
      context.halted = 'refused';
    }
    const plays =
      cannotBegin || unanswerable !== undefined ? [] : options.playbooks.flatMap((playbook) => playbook.plays);
    for (let index = 0; ; index = nextPlay(context, plays, index)) {
      const play = plays[index];
      if (!options.signal.aborted) await gate?.(context, play);
      if (play === undefined || options.signal.aborted || context.halted !== undefined) break;
      const done = await runPlay(context, play);
      if (done.ok && done.value === 'go-on') continue;
      endedEarly = true;
      if (done.ok) break;
      cannotBegin = true;
      const { message, at: place = play.at } = done.error;
      emit({ type: 'warning', severity: 'error', at: clock.now(), message, place });
      break;
    }
    // The run keeps its locks until it has ended its interim states. If `halt` was aborted too, the next run ends them.
    const { halt = new AbortController().signal } = options;
    if (!halt.aborted) await endInterims(context, halt, (state) => signal.aborted || state.endsWithRun === true);
    await beforeClose?.(decided.of(context, cannotBegin ? 'cannot-begin' : undefined));
  } finally {
    for (const state of context.states.values()) state.counts.roundTrips = pool.roundTrips(state.name);
    await clearMarks(context, [...context.states.values()]);
    context.locks?.end();
    await pool.close();
  }
  if (signal.reason instanceof JournalError)
    emit({ type: 'warning', severity: 'error', at: clock.now(), message: noJournalMessage(signal.reason) });
  // No rescue runs on a host that cannot be reached.
  const isHostLost = [...context.states.values()].some((state) => state.stopped?.kind === 'unreachable');
  if (isHostLost && !signal.aborted && journal.interims().length > 0) {
    const message = `The run could not put back: ${interimsText(journal.interims())}. Run it again when the hosts answer`;
    emit({ type: 'warning', severity: 'error', at: clock.now(), message });
  }
  const isIdle = !cannotBegin && options.allowNoHosts !== true && matchedNoHost(options, context);
  if (isIdle) emit({ type: 'warning', severity: 'error', at: clock.now(), message: noHostMessage });
  const hosts = Object.fromEntries([...context.states].map(([name, state]) => [name, { ...state.counts }]));
  const partialChanges = [...context.states.values()].reduce((sum, state) => sum + state.partialChanges, 0);
  const exitCode = decided.of(context, isIdle ? 'no-hosts' : cannotBegin ? 'cannot-begin' : undefined);
  emit({
    type: 'run-end',
    at: clock.now(),
    durationMs: clock.monotonic() - began,
    hosts,
    exitCode,
    ...(partialChanges > 0 && { partialChanges }),
    ...(context.workloads !== undefined && { workloads: context.workloads }),
    ...(endedEarly || [...context.states.values()].some(wasAborted) ? { unfinished: true } : {}),
  });
  const outAs = (kind: 'failed' | 'unreachable'): string[] =>
    [...context.states.values()].filter((state) => state.stopped?.kind === kind).map((state) => state.name);
  journal.write([
    {
      kind: 'end',
      at: clock.now(),
      exitCode,
      failed: outAs('failed'),
      unreachable: outAs('unreachable'),
      pending: [...journal.pending()],
    },
  ]);
  await journal.close();
  return { exitCode, hosts };
}

/** Returns whether a host was stopped because of the failures of others. */
function wasAborted({ stopped }: HostState): boolean {
  return stopped?.kind === 'failed' && stopped.failure.reason === 'aborted';
}

const noJournalMessage = ({ message }: JournalError): string =>
  `Cannot write the journal: ${message}. hlb makes no change that it cannot record. Free some space, or set XDG_STATE_HOME to a folder that you can write, and repeat the command`;

const noHostMessage =
  'Expected a host for at least one play, found none: nothing was done. Check "hosts", --limit and the inventory; "hlb play --allow-no-hosts" allows it';

/** Returns whether no play matched a host. Usually, a group name is misspelt or the inventory is the wrong one. */
function matchedNoHost({ playbooks, signal }: RunOptions, { states, halted }: RunContext): boolean {
  return (
    !signal.aborted && halted === undefined && states.size === 0 && playbooks.some(({ plays }) => plays.length > 0)
  );
}
