import type { Clock } from '../core/clock.ts';
import { painter } from '../core/paint.ts';
import type { LinesOptions } from './lines.ts';
import { createLiveArea } from './live-area.ts';
import { createLiveLines, spinnerAt } from './live-lines.ts';
import { createLog } from './log.ts';
import { createPhaseLog } from './phases.ts';
import type { View } from './view.ts';

export interface TerminalOptions extends LinesOptions {
  readonly clock: Clock;
  /** True for the phases of shipped playbooks instead of their tasks. */
  readonly phases?: boolean;
}

/** Milliseconds between two frames. */
const frameMs = 100;

/**
 * Creates the interactive terminal view: the scrolling log of the plain report, and below it a few lines about the
 * running tasks.
 */
export function createTerminalView(options: TerminalOptions): View {
  const { write, color, columns, verbosity, clock, command } = options;
  const paint = painter(color, { columns });
  const phases = options.phases === true ? createPhaseLog({ paint, command }) : undefined;
  const log = phases ?? createLog({ paint, verbosity, command });
  const live = createLiveLines({ paint, clock });
  const area = createLiveArea();
  let above: string[] = [];
  let frame = 0;
  let isRunning = false;
  let isSuspended = false;
  let drawing = Promise.resolve();

  async function draw(): Promise<void> {
    if (isSuspended) return;
    frame += 1;
    if (above.length > 0) await flush();
    const lines =
      phases && isRunning
        ? [`${spinnerAt(frame, paint)} ${phases.progress(clock.now())}`]
        : live.lines(log.running(), frame);
    if (lines.length > 0) area.draw(lines);
  }

  async function flush(): Promise<void> {
    await area.clear();
    if (above.length > 0) write(`${above.join('\n')}\n`);
    above = [];
  }

  const timer = setInterval(() => {
    drawing = drawing.then(draw);
  }, frameMs);

  return {
    emit: (event) => {
      if (event.type === 'run-start' || event.type === 'run-end') isRunning = event.type === 'run-start';
      live.emit(event);
      above.push(...log.lines(event));
    },
    suspend: async () => {
      isSuspended = true;
      await drawing;
      await flush();
    },
    resume: () => {
      isSuspended = false;
    },
    end: async () => {
      clearInterval(timer);
      await drawing;
      await flush();
    },
  };
}
