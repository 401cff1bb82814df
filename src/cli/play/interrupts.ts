import { setMaxListeners } from 'node:events';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { wrapped } from '../../core/wrapped.ts';
import type { View } from '../../report/view.ts';
import type { System } from '../../system/system.ts';

/** The signals of a run, as the engine takes them. */
export interface Interrupts {
  readonly signal: AbortSignal;
  readonly halt?: AbortSignal;
}

/**
 * The first Ctrl-C, SIGTERM or SIGHUP aborts `signal`: the run begins nothing new. The second one aborts `halt`, which stops
 * the commands on the hosts, and the third one ends hlb immediately. If `atOnce` is true, there is no `halt`: the first one
 * stops the commands too, then the run ends its interim states, and the second one ends hlb.
 */
export function interruptsOf(system: System, view: Pick<View, 'suspend' | 'resume'>, atOnce: boolean): Interrupts {
  const [ending, halting] = [new AbortController(), new AbortController()];
  // Each host adds a listener, and Node warns about more than ten.
  setMaxListeners(0, ending.signal, halting.signal);
  const interrupt = (): void => {
    if (halting.signal.aborted) system.exit(exitCodes.interrupted);
    const halts = atOnce || ending.signal.aborted;
    ending.abort(new Error('Interrupted'));
    if (halts) halting.abort(new Error('Interrupted'));
    const message = halts
      ? 'stopping the commands on the hosts. Press Ctrl-C again to quit immediately.'
      : 'the steps that are running finish, and nothing new begins. Press Ctrl-C again to stop them.';
    // Suspend the view first: while it draws, other output is held back.
    void view.suspend().then(() => {
      const lines = wrapped(`Interrupted: ${message}`, '  ', painter(false, system.err));
      system.err.write(`\n${lines.join('\n')}\n`);
      view.resume();
    });
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) system.onSignal(signal, interrupt);
  return atOnce ? { signal: ending.signal } : { signal: ending.signal, halt: halting.signal };
}
