import type { Event, TaskStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { unreachable } from '../core/result.ts';
import { placeText } from '../core/source.ts';
import { counted } from './counted.ts';
import { batchHeading, playHeading, skippedPlay, verdictText } from './folded-log.ts';
import { printable } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';
import { hostText, type ItemCounts, itemText } from './result-text.ts';
import { waitText } from './wait-text.ts';
import { warningText } from './warning-text.ts';

export interface PrinterOptions {
  readonly paint: Paint;
  /** The number of `-v` options, from 1. From 2, results are shown in full. */
  readonly verbosity: number;
}

/** Turns events into lines per host and item, in the format of Ansible's output. */
export interface Printer {
  readonly lines: (event: Event) => readonly string[];
}

export function createPrinter({ paint, verbosity }: PrinterOptions): Printer {
  const tasks = new Map<string, TaskStart>();
  /** The task of the last printed heading. With `strategy: free`, results of several tasks alternate. */
  let headed: string | undefined;
  /** The number of items reported so far, by task and host. */
  const items = new Map<string, ItemCounts>();

  function heading(taskId: string): readonly string[] {
    if (headed === taskId) return [];
    headed = taskId;
    const task = tasks.get(taskId);
    return task === undefined ? [] : ['', taskHeading(task, paint)];
  }

  return {
    lines: (event) => {
      switch (event.type) {
        case 'run-start':
          return event.check ? ['Check mode: nothing is changed'] : [];
        case 'play-start':
          headed = undefined;
          return ['', playHeading(event, paint)];
        case 'play-skipped':
          return ['', ...skippedPlay(event, paint)];
        case 'batch-start':
          headed = undefined;
          return ['', ...wrapped(batchHeading(event, paint), '  ', paint)];
        case 'task-start':
          tasks.set(event.taskId, event);
          return heading(event.taskId);
        case 'intent':
          return [
            ...heading(event.taskId),
            ...event.changes.map((change) => paint('dim', `  [${event.host}] ${printable(change)}`)),
          ];
        case 'host-retry': {
          const left = counted(event.retriesLeft, 'retry', 'retries');
          const text = `retrying: [${event.host}] attempt ${event.attempt}, ${left} left: ${printable(event.message)}`;
          return [...heading(event.taskId), ...wrapped(paint('yellow', text), '  ', paint)];
        }
        case 'host-wait':
          return wrapped(waitText(event, paint), '  ', paint);
        case 'item-result': {
          const key = `${event.taskId} ${event.host}`;
          const { all, failed } = items.get(key) ?? { all: 0, failed: 0 };
          items.set(key, { all: all + 1, failed: failed + (event.outcome === 'failed' ? 1 : 0) });
          return [...heading(event.taskId), ...itemText(event, tasks.get(event.taskId), { paint, verbosity })];
        }
        case 'host-result': {
          const key = `${event.taskId} ${event.host}`;
          const reported = items.get(key);
          items.delete(key);
          return [
            ...heading(event.taskId),
            ...hostText(event, tasks.get(event.taskId), { paint, verbosity }, reported),
          ];
        }
        case 'guard-verdict':
          return verdictText(event, paint);
        case 'warning':
          return warningText(event, paint);
        case 'api-backends':
        case 'api-requests':
        case 'handler-not-run':
        case 'run-end':
          return [];
        default:
          return unreachable(event);
      }
    },
  };
}

function taskHeading({ kind, name, place }: TaskStart, paint: Paint): string {
  const word = kind === 'handler' ? 'HANDLER' : 'TASK';
  return `${paint('bold', `${word} [${printable(name)}]`)}  ${paint('dim', placeText(place))}`;
}
