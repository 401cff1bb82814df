import type { Event } from '../../core/events.ts';
import { painter } from '../../core/paint.ts';
import { printable } from '../../core/printable.ts';
import { wrapped } from '../../core/wrapped.ts';
import { noJournal } from '../../engine/journal/journal.ts';
import type { RunOptions } from '../../engine/options.ts';
import { failureText } from '../../report/failure-text.ts';
import { warningWord } from '../../report/warning-word.ts';
import { commonRunOptions, type RunBasis } from '../play/common-run-options.ts';

export interface LookingInput extends Omit<RunBasis, 'runId' | 'warn'> {
  readonly signal: AbortSignal;
}

/** Creates the options for a run that only observes: check mode, no journal, and only warnings as output, on stderr. */
export function readOnlyRunOptions({ signal, ...basis }: LookingInput): RunOptions {
  const { system, redactor } = basis;
  const paint = painter(system.err.color, { ...system.err, redact: redactor.text });
  const say = (word: string, message: string): void =>
    system.err.write(
      redactor.text(`${wrapped(`${word}: ${printable(redactor.text(message))}`, '  ', paint).join('\n')}\n`),
    );
  return {
    ...commonRunOptions({ ...basis, runId: system.newRunId(), warn: (message) => say('warning', message) }),
    emit: (event: Event) => {
      if (event.type === 'warning') say(warningWord(event).word, event.message);
      if (event.type === 'host-result' && event.failure !== undefined && !event.ignored)
        system.err.write(redactor.text(`${event.host}\n${failureText(event.failure, paint).join('\n')}\n`));
    },
    journal: noJournal,
    pending: [],
    signal,
    check: true,
    diff: false,
    fuse: true,
    tags: { only: [], skip: [] },
    verbosity: 0,
  };
}
