import type { ApiFigures, Event, GuardVerdict, HandlerNotRun, HostCounts, RunEnd, TaskStart } from '../core/events.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { type Backends, createBackends } from './backends.ts';

/** The summary of a run. */
export interface Recap {
  readonly check: boolean;
  readonly durationMs: number;
  readonly exitCode: number;
  /** True if hosts that did not fail have not done all their tasks. */
  readonly unfinished: boolean;
  readonly workloads?: string | undefined;
  /** If the run ended in a pause: the hosts of that rollout that have not begun. */
  readonly remaining?: readonly string[] | undefined;
  readonly hosts: Readonly<Record<string, HostCounts>>;
  /** The number of tasks that ran on at least one host. */
  readonly tasks: number;
  readonly changed: number;
  /** The tasks that failed after they had begun to change a host. `changed` leaves them out, as in Ansible. */
  readonly partialChanges: number;
  /** Names of the tasks that changed something, in the order in which they did. */
  readonly changedTasks: readonly string[];
  /** The slowest tasks, by their duration on the slowest host, longest first. */
  readonly slowest: readonly SlowTask[];
  readonly roundTrips: number;
  readonly handlersNotRun: readonly HandlerNotRun[];
  readonly backends: Backends | undefined;
  /** What the probe measured; undefined if it sent no request. */
  readonly requests: ApiFigures | undefined;
  /** The verdicts that ended the run. */
  readonly refusals: readonly GuardVerdict[];
}

export interface SlowTask {
  readonly task: TaskStart;
  readonly host: string;
  readonly durationMs: number;
}

const slowFromMs = 1000;
const slowShown = 5;

export interface RecapGatherer {
  readonly emit: (event: Event) => void;
  readonly recap: (end: RunEnd) => Recap;
}

export function createRecap(): RecapGatherer {
  let check = false;
  let remaining: Recap['remaining'];
  let requests: ApiFigures | undefined;
  const tasks = new Map<string, TaskStart>();
  const named = new Set<string>();
  const slowest = new Map<string, SlowTask>();
  const changedTasks = new Set<string>();
  const handlersNotRun: HandlerNotRun[] = [];
  const backends = createBackends();
  const verdicts = new Map<string, GuardVerdict>();
  return {
    emit: (event) => {
      backends.emit(event);
      if (event.type === 'run-start') check = event.check;
      else if (event.type === 'play-start') for (const host of event.hosts) named.add(host);
      else if (event.type === 'task-start') tasks.set(event.taskId, event);
      else if (event.type === 'guard-verdict') verdicts.set(event.guard, event);
      else if (event.type === 'rollout-pause') remaining = event.remaining;
      else if (event.type === 'batch-start') remaining = undefined;
      else if (event.type === 'api-requests') requests = event;
      else if (event.type === 'handler-not-run') handlersNotRun.push(event);
      else if (event.type === 'host-result') {
        const task = tasks.get(event.taskId);
        if (task === undefined) return;
        if (event.outcome === 'changed') changedTasks.add(task.name);
        if (event.durationMs <= (slowest.get(event.taskId)?.durationMs ?? slowFromMs)) return;
        slowest.set(event.taskId, { task, host: event.host, durationMs: event.durationMs });
      }
    },
    recap: ({ durationMs, hosts, exitCode, unfinished = false, partialChanges = 0, workloads }) => {
      const sum = (field: keyof HostCounts): number =>
        Object.values(hosts).reduce((total, counts) => total + counts[field], 0);
      return {
        check,
        durationMs,
        exitCode,
        unfinished,
        workloads,
        remaining,
        // As in Ansible, a host that only ran delegated tasks has no row.
        hosts: Object.fromEntries(
          Object.entries(hosts).filter(([name, counts]) => named.has(name) || hasResults(counts)),
        ),
        tasks: tasks.size,
        changed: sum('changed'),
        partialChanges,
        changedTasks: [...changedTasks],
        slowest: [...slowest.values()].sort((a, b) => b.durationMs - a.durationMs).slice(0, slowShown),
        roundTrips: sum('roundTrips'),
        handlersNotRun,
        backends: backends.seen(),
        requests,
        refusals:
          exitCode === exitCodes.refused ? [...verdicts.values()].filter((one) => one.verdict === 'refuse') : [],
      };
    },
  };
}

function hasResults(counts: HostCounts): boolean {
  return Object.entries(counts).some(([field, count]) => field !== 'roundTrips' && count > 0);
}
