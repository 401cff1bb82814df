import type { Clock } from '../core/clock.ts';
import { type Page, painter } from '../core/paint.ts';
import { createLog } from './log.ts';
import { createPhaseLog } from './phases.ts';
import type { CommandText } from './recap-text.ts';
import { neverRedraws, type View } from './view.ts';

export interface LinesOptions {
  readonly write: (text: string) => void;
  readonly color: boolean;
  /** See `Page`. */
  readonly columns?: Page['columns'];
  /** See `LogOptions`. */
  readonly verbosity: number;
  readonly command?: CommandText | undefined;
}

/** Creates the plain text view, for CI and logs. It writes only final lines and never redraws. */
export function createLinesView({ write, color, columns, ...options }: LinesOptions): View {
  const log = createLog({ paint: painter(color, { columns }), ...options });
  return {
    emit: (event) => {
      const lines = log.lines(event);
      if (lines.length > 0) write(`${lines.join('\n')}\n`);
    },
    ...neverRedraws,
  };
}

/** CI systems end a job that prints nothing for a while, and its reader wonders much sooner. */
const silenceMs = 25_000;

/** Creates the plain view of phases. It reports the progress whenever it has been silent for 25 s. */
export function createPhasesView({ write, color, columns, command }: LinesOptions, clock: Clock): View {
  const log = createPhaseLog({ paint: painter(color, { columns }), command });
  let cancel = (): void => {};
  const print = (lines: readonly string[]): void => {
    if (lines.length > 0) write(`${lines.join('\n')}\n`);
    cancel();
    cancel = clock.startTimer(silenceMs, () => print([`  ${log.progress(clock.now())}`]));
  };
  return {
    emit: (event) => {
      const lines = log.lines(event);
      if (lines.length > 0 || event.type === 'run-start') print(lines);
    },
    suspend: async () => cancel(),
    resume: () => print([]),
    end: async () => cancel(),
  };
}
