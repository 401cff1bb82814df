import { type Pause, type Wait, waitText } from '../../core/pause.ts';
import { someOf } from '../../core/some-of.ts';
import type { Rolling } from '../../project/playbook/tree.ts';
import { sleepUnlessAborted } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { RunOptions } from '../options.ts';
import type { Watch } from './watch.ts';

/** `stopped`: a guard or an interrupt has ended the run. */
export type PauseEnd = 'over' | 'declined' | 'deadline' | 'stopped';

/** A pause is taken before the next batch, so that none follows the last batch of an operation. */
export interface Pauses {
  /** Notes that a batch has ended, and that the guards have passed after it. */
  readonly after: (hosts: readonly HostState[]) => void;
  /** Takes the pause that the previous batch requires, if any. `remaining` includes the `next` hosts. */
  readonly before: (next: readonly HostState[], remaining: () => readonly HostState[]) => Promise<PauseEnd>;
}

const namesOf = (hosts: readonly HostState[]): readonly string[] => hosts.map(({ name }) => name);

export function createPauses(rolling: Rolling, pause: Pause | undefined, watch: Watch, batch: BatchContext): Pauses {
  const { run, play } = batch.play;
  const { clock, emit, check, signal } = run.options;
  // The rollouts of one operation count as one, so the last control plane is followed by a pause too.
  const owner = (rolling.operationPause && play.declared) ?? batch;
  const owed = rolling.operationPause === undefined ? new Map<object, readonly string[]>() : run.owedPauses;
  let isFirst = true;
  return {
    after: (hosts) => {
      if (isFirst || pause?.after === 'each') owed.set(owner, namesOf(hosts));
      isFirst = false;
    },
    before: async (next, remaining) => {
      const done = owed.get(owner);
      owed.delete(owner);
      if (done === undefined || pause === undefined) return 'over';
      const watching = rolling.guards.length === 0 || check ? '' : '. The guards keep watching';
      const message = `${check ? 'Would pause' : 'Pausing'} ${waitText(pause.wait)} after ${someOf(done)}${watching}`;
      emit({ type: 'rollout-pause', at: clock.now(), message, remaining: namesOf(remaining()) });
      if (check) return 'over';
      const [waited, withdrawn] = [new AbortController(), new AbortController()];
      const ending = AbortSignal.any([signal, withdrawn.signal]);
      const question = `Continue with ${someOf(namesOf(next))}? [y/n]`;
      const [end, isHealthy] = await Promise.all([
        waitOut(pause.wait, question, ending, run.options).finally(() => waited.abort()),
        watch.hold(done, waited.signal).finally(() => withdrawn.abort()),
      ]);
      return isHealthy && !signal.aborted ? end : 'stopped';
    },
  };
}

async function waitOut(wait: Wait, question: string, signal: AbortSignal, options: RunOptions): Promise<PauseEnd> {
  const { clock, controller, deadline = Number.POSITIVE_INFINITY } = options;
  if (clock.now() + (wait === 'confirm' ? 0 : wait) >= deadline) return 'deadline';
  if (wait !== 'confirm') return (await sleepUnlessAborted(clock, wait, signal)) ? 'over' : 'stopped';
  const [late, answered] = [new AbortController(), new AbortController()];
  const expiring = (async () => {
    while (await sleepUnlessAborted(clock, 1000, answered.signal)) if (clock.now() >= deadline) late.abort();
  })();
  try {
    // An empty line is no answer, since Enter may have been pressed at any time during the batch.
    for (;;) {
      const answer = await controller.prompt(question, true, AbortSignal.any([signal, late.signal]));
      if (late.signal.aborted) return 'deadline';
      if (answer === undefined || /^no?$/i.test(answer.trim())) return 'declined';
      if (/^y(es)?$/i.test(answer.trim())) return 'over';
    }
  } finally {
    answered.abort();
    await expiring;
  }
}

/** Returns why a rollout must not begin, if it would wait for a confirmation that nobody can give. */
export function missingTerminal(rolling: Rolling, pause: Pause | undefined, options: RunOptions): string | undefined {
  if (pause?.wait !== 'confirm' || options.controller.canAsk || options.check) return undefined;
  const remedy =
    rolling.pause === undefined
      ? 'pause for a time instead: "--pause 10m", or "-e rollout_pause=10m". 0 is no pause'
      : 'give "pause" a time, such as 10m';
  return `The rollout pauses for a confirmation, which --yes does not give, and there is no terminal. Run the command in a terminal, or ${remedy}`;
}
