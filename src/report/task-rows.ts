import type { Event, HostResult, ItemResult, TaskStart } from '../core/events.ts';
import { unreachable } from '../core/result.ts';
import { placeText } from '../core/source.ts';

/** A task with the results that its hosts have sent so far. */
export interface TaskRow {
  readonly task: TaskStart;
  readonly results: readonly HostResult[];
  readonly items: readonly ItemResult[];
  /** Hosts whose result is still missing. */
  readonly waiting: ReadonlySet<string>;
  /** The message of the latest retry, if the task retries. */
  readonly retry?: string;
}

interface OpenRow extends TaskRow {
  readonly order: number;
  /** Set if a result arrived after the task was finished. The number of further results is unknown then. */
  readonly isLate: boolean;
  readonly results: HostResult[];
  readonly items: ItemResult[];
  readonly waiting: Set<string>;
  retry?: string;
}

/** Groups results by task and detects when a task is finished. */
export interface TaskRows {
  /** Returns the rows that this event finishes, in the order in which they began. */
  readonly emit: (event: Event) => readonly TaskRow[];
  readonly running: () => readonly TaskRow[];
}

/**
 * Creates the rows of a run. A task is finished when all its hosts have sent a result or the next task starts. With
 * `strategy: free`, the same task has an id per host and the next one may start at any time, so it is finished when
 * every host of the play has passed it.
 */
export function createTaskRows(): TaskRows {
  let open: OpenRow[] = [];
  /** Only the open rows: the results of a rollout over thousands of hosts would fill the memory. */
  const rowOf = new Map<string, OpenRow>();
  const tasks = new Map<string, TaskStart>();
  const hosts = new Set<string>();
  let isFree = false;
  let order = 0;

  function endAll(): readonly TaskRow[] {
    const over = open.filter((row) => row.results.length > 0);
    open = [];
    rowOf.clear();
    return over;
  }

  function begin(names: readonly string[]): readonly TaskRow[] {
    const over = endAll();
    hosts.clear();
    for (const name of names) hosts.add(name);
    return over;
  }

  function add(task: TaskStart, waiting: Iterable<string>, isLate: boolean): OpenRow {
    const row: OpenRow = { task, order, isLate, results: [], items: [], waiting: new Set(waiting) };
    order += 1;
    open.push(row);
    rowOf.set(task.taskId, row);
    return row;
  }

  /**
   * Returns the row of a task. Opens a new one for a result after the end of the task, for example from an include
   * whose file cannot be read.
   */
  function openRow(taskId: string): OpenRow | undefined {
    const row = rowOf.get(taskId);
    if (row !== undefined) return row;
    const task = tasks.get(taskId);
    return task === undefined ? undefined : add(task, [], true);
  }

  function start(task: TaskStart): readonly TaskRow[] {
    tasks.set(task.taskId, task);
    const same = isFree ? open.find((row) => isSameTask(row.task, task)) : undefined;
    if (same !== undefined) {
      rowOf.set(task.taskId, same);
      return [];
    }
    const over = isFree ? [] : endAll();
    add(task, isFree ? hosts : task.hosts, false);
    return over;
  }

  function result(event: HostResult): readonly TaskRow[] {
    const row = openRow(event.taskId);
    if (row === undefined) return [];
    row.results.push(event);
    const isOut = leaves(event);
    if (isOut) hosts.delete(event.host);
    for (const one of open) if (isOut || one.order <= row.order) one.waiting.delete(event.host);
    const isOver = (one: OpenRow): boolean => !one.isLate && one.waiting.size === 0 && one.results.length > 0;
    if (!open.some(isOver)) return [];
    const over = open.filter(isOver);
    open = open.filter((one) => !isOver(one));
    for (const [id, one] of rowOf) if (over.includes(one)) rowOf.delete(id);
    return over;
  }

  return {
    emit: (event) => {
      switch (event.type) {
        case 'play-start':
          isFree = event.strategy === 'free';
          return begin(event.hosts);
        case 'batch-start':
          return begin(event.hosts);
        case 'task-start':
          return start(event);
        case 'item-result':
          openRow(event.taskId)?.items.push(event);
          return [];
        case 'host-retry': {
          const row = openRow(event.taskId);
          if (row !== undefined) row.retry = event.message;
          return [];
        }
        case 'host-result':
          return result(event);
        case 'play-skipped':
        case 'rollout-pause':
        case 'run-end':
          return begin([]);
        case 'run-start':
        case 'intent':
        case 'host-wait':
        case 'guard-verdict':
        case 'api-backends':
        case 'api-requests':
        case 'handler-not-run':
        case 'operation-plan':
        case 'warning':
          return [];
        default:
          return unreachable(event);
      }
    },
    running: () => open,
  };
}

/** Compares two tasks by name and place. With `strategy: free`, the same task has a different id on each host. */
function isSameTask(one: TaskStart, other: TaskStart): boolean {
  return one.name === other.name && placeText(one.place) === placeText(other.place);
}

/** Returns whether the host takes no further part in the play. */
function leaves({ outcome, ignored, rescued }: HostResult): boolean {
  return (outcome === 'failed' && !ignored && !rescued) || (outcome === 'unreachable' && !ignored);
}
