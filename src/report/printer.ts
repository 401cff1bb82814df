import type { Event, TaskStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { placeText } from '../core/source.ts';
import { counted } from './counted.ts';
import { runLines } from './folded-log.ts';
import { printable } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';
import { hostText, type ItemCounts, itemText, type ResultTextOptions } from './result-text.ts';

/** Turns events into lines per host and item, in the format of Ansible's output. */
export function createPrinter({ paint, verbosity }: ResultTextOptions): (event: Event) => readonly string[] {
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

  return (event) => {
    if (event.type === 'play-start' || event.type === 'batch-start') headed = undefined;
    if (event.type === 'task-start') {
      tasks.set(event.taskId, event);
      return heading(event.taskId);
    }
    if (event.type === 'intent')
      return [
        ...heading(event.taskId),
        ...event.changes.map((change) => paint('dim', `  [${event.host}] ${printable(change)}`)),
      ];
    if (event.type === 'host-retry') {
      const left = counted(event.retriesLeft, 'retry', 'retries');
      const text = `retrying: [${event.host}] attempt ${event.attempt}, ${left} left: ${printable(event.message)}`;
      return [...heading(event.taskId), ...wrapped(paint('yellow', text), '  ', paint)];
    }
    if (event.type === 'item-result') {
      const key = `${event.taskId} ${event.host}`;
      const { all, failed } = items.get(key) ?? { all: 0, failed: 0 };
      items.set(key, { all: all + 1, failed: failed + (event.outcome === 'failed' ? 1 : 0) });
      return [...heading(event.taskId), ...itemText(event, tasks.get(event.taskId), { paint, verbosity })];
    }
    if (event.type === 'host-result') {
      const key = `${event.taskId} ${event.host}`;
      const reported = items.get(key);
      items.delete(key);
      return [...heading(event.taskId), ...hostText(event, tasks.get(event.taskId), { paint, verbosity }, reported)];
    }
    return runLines(event, paint);
  };
}

function taskHeading({ kind, name, place }: TaskStart, paint: Paint): string {
  const word = kind === 'handler' ? 'HANDLER' : 'TASK';
  return `${paint('bold', `${word} [${printable(name)}]`)}  ${paint('dim', placeText(place))}`;
}
