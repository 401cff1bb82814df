import { someOf } from '../../core/some-of.ts';
import type { RunContext } from '../context.ts';
import type { InterimState } from '../journal/record.ts';
import { runPlay } from './play.ts';
import { createRunContext } from './run-context.ts';

/**
 * Ends the states that an interrupted run left and that must not last, such as drained servers. Works on all hosts that
 * have such a state, whatever `--limit` says. A state that cannot be ended stays in the journal for the next run.
 */
export async function endInterims(
  { options, nextId }: RunContext,
  signal: AbortSignal,
  isDue: (state: InterimState) => boolean = () => true,
): Promise<void> {
  const { journal, clock, emit, endingPlays } = options;
  const states = journal.interims().filter(isDue);
  if (states.length === 0 || options.check || endingPlays === undefined) return;
  emit({ type: 'warning', at: clock.now(), message: `Ending what was interrupted: ${interimsText(states)}` });
  const { limit: _, limitText: __, startAtTask: ___, earlier: ____, ...all } = options;
  const own = createRunContext({ ...all, signal, halt: signal, pending: [], tags: { only: [], skip: [] } });
  const context = { ...own, nextId };
  try {
    for (const play of endingPlays(states)) await runPlay(context, play);
  } finally {
    context.locks?.end();
    await context.pool.close();
  }
  const left = journal.interims().filter(isDue);
  if (left.length === 0) return;
  const message = `Could not be ended: ${interimsText(left)}. The next run of these playbooks tries again`;
  emit({ type: 'warning', severity: 'error', at: clock.now(), message });
}

/** Formats interim states: `server cp1 out of use (w1), node w2 cordoned (cp1)`. */
export function interimsText(states: readonly InterimState[]): string {
  return someOf(states.map(({ state, host }) => `${state} (${host})`));
}
