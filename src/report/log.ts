import type { Event } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { createFailures } from './failures.ts';
import { createFoldedLog } from './folded-log.ts';
import { createPrinter } from './printer.ts';
import { createRecap } from './recap.ts';
import { type CommandText, recapText } from './recap-text.ts';
import type { TaskRow } from './task-rows.ts';

export interface LogOptions {
  readonly paint: Paint;
  /** -1: only the recap. 0: a line per task. From 1: a line per host and item, with results. */
  readonly verbosity: number;
  readonly command?: CommandText | undefined;
}

/** The text report of a run, from the first play to the recap. */
export interface Log {
  readonly lines: (event: Event) => readonly string[];
  readonly running: () => readonly TaskRow[];
}

export function createLog({ paint, verbosity, command }: LogOptions): Log {
  const recap = createRecap();
  const failures = createFailures();
  const folded = createFoldedLog(paint);
  const unfolded = createPrinter({ paint, verbosity });
  return {
    lines: (event) => {
      recap.emit(event);
      const begun = failures.emit(event);
      const rows = folded.lines(event, begun);
      const lines = verbosity === 0 ? rows : verbosity > 0 ? unfolded(event) : [];
      if (event.type !== 'run-end') return lines;
      const end = recapText(recap.recap(event), {
        paint,
        everyHost: verbosity > 0,
        failures: failures.groups(),
        printed: verbosity === 0 ? folded.printed : undefined,
        command,
      });
      return [...lines, ...(verbosity < 0 ? [] : ['']), ...end];
    },
    running: folded.running,
  };
}
