import type { Clock } from '../core/clock.ts';
import type { BatchStart, Event, GuardVerdict, PlayStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { backendsText, createBackends } from './backends.ts';
import { counted, inOrder, someNames } from './counted.ts';
import { elapsedText } from './duration.ts';
import { printable } from '../core/printable.ts';
import { taskName } from './row-text.ts';
import type { TaskRow } from './task-rows.ts';

/** The maximum number of running tasks to show. With `strategy: free`, more may be running. */
const shownTasks = 3;
/** The maximum number of unfinished hosts to report as slow. If there are more, most have not begun yet. */
const slowHosts = 10;

/** The lines at the bottom of the terminal: the running tasks and the hosts they wait for. */
export interface LiveLines {
  readonly emit: (event: Event) => void;
  /**
   * Returns the lines to draw; empty before the first play and after the run. `frame` counts drawings, ten per second.
   */
  readonly lines: (running: readonly TaskRow[], frame: number) => readonly string[];
}

interface State {
  readonly since: number;
  readonly play: PlayStart;
  readonly batch?: BatchStart;
  readonly wait?: (GuardVerdict & { readonly since: number }) | undefined;
}

export function createLiveLines({ paint, clock }: { readonly paint: Paint; readonly clock: Clock }): LiveLines {
  let state: State | undefined;
  const startedAt = new Map<string, number>();
  let backends = createBackends();

  function after(event: Event): State | undefined {
    if (event.type === 'play-start') {
      return { since: state?.since ?? clock.monotonic(), play: event };
    }
    if (state === undefined || event.type === 'run-end') return undefined;
    if (event.type === 'batch-start') return { ...state, batch: event, wait: undefined };
    if (event.type !== 'guard-verdict') return state;
    return { ...state, wait: event.verdict === 'wait' ? { ...event, since: clock.monotonic() } : undefined };
  }

  return {
    emit: (event) => {
      state = after(event);
      if (event.type === 'play-start') {
        backends = createBackends();
        startedAt.clear();
      }
      backends.emit(event);
      if (event.type === 'task-start') startedAt.set(event.taskId, clock.monotonic());
    },
    lines: (running, frame) => {
      if (state === undefined) return [];
      const now = clock.monotonic();
      const time = (since: number): string => elapsedText(Math.floor((now - since) / 1000));
      const spin = spinnerAt(frame, paint);
      const more = running.length - shownTasks;
      const seen = backends.seen();
      const { play, batch, wait, since } = state;
      const part = batch === undefined ? '' : ` · batch ${batch.index} of ${batch.total}`;
      return [
        ...running
          .slice(0, shownTasks)
          .map((row) => `${spin} ${rowLine(row, time(startedAt.get(row.task.taskId) ?? now), paint)}`),
        ...(more > 0 ? [paint('dim', `  and ${counted(more, 'more task')}`)] : []),
        ...(seen === undefined
          ? []
          : [`  API backends per node: ${backendsText(seen.now)}${lowestText(seen.lowest?.live)}`]),
        ...(wait === undefined
          ? []
          : [paint('yellow', `  guard ${wait.guard} waits (${time(wait.since)}): ${printable(wait.message)}`)]),
        `${spin} ${paint('dim', `${printable(play.name)}${part} · ${counted(play.hosts.length, 'host')} · ${time(since)}`)}`,
      ];
    },
  };
}

const spinner = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏'];

export const spinnerAt = (frame: number, paint: Paint): string =>
  paint('cyan', spinner[Math.floor(frame / 2) % spinner.length] ?? '');

function lowestText(live: number | undefined): string {
  return live === undefined ? '' : ` · lowest in this run: ${live}`;
}

function rowLine({ task, results, waiting, retry }: TaskRow, time: string, paint: Paint): string {
  const total = results.length + waiting.size;
  const done = total > 1 ? `${results.length} of ${counted(total, 'host')}` : [...waiting].join('');
  // While most hosts are still working, none is slower than the others.
  const isSlow = total > 1 && waiting.size > 0 && waiting.size <= Math.min(results.length, slowHosts);
  const slow = isSlow ? `waiting for ${someNames(inOrder(waiting), 3)}` : '';
  const parts = [done, slow, time, retry === undefined ? '' : `retries: ${printable(retry)}`];
  return `${taskName(task)}  ${paint('dim', parts.filter((part) => part !== '').join(' · '))}`;
}
