import type { Failure } from './failure.ts';
import type { Location } from './source.ts';
import type { JsonObject } from './value.ts';

/**
 * Every event of a run. Views, the journal and the exit code are computed from this closed union alone. All text in it
 * is redacted.
 */
export type Event =
  | RunStart
  | PlayStart
  | PlaySkipped
  | BatchStart
  | TaskStart
  | Intent
  | HostRetry
  | HostWait
  | ItemResult
  | HostResult
  | GuardVerdict
  | ApiBackends
  | ApiRequests
  | HandlerNotRun
  | Warning
  | RunEnd;

export interface RunStart {
  readonly type: 'run-start';
  readonly runId: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly playbooks: readonly string[];
  readonly check: boolean;
}

export interface PlayStart {
  readonly type: 'play-start';
  readonly at: number;
  /** Unique in the run; tasks refer to it. */
  readonly playId: string;
  readonly name: string;
  readonly hosts: readonly string[];
  /** With `free`, hosts do not wait for each other, and each host has its own task ids. */
  readonly strategy: 'linear' | 'free';
  /** In an operation: the number of the play from 1, and that of all plays of the run. */
  readonly phase?: number;
  readonly phases?: number;
  /** In an operation: the name of the cluster, and the version of Kubernetes that the inventory states. */
  readonly cluster?: string;
  readonly version?: string;
  readonly place: Location;
}

export interface PlaySkipped {
  readonly type: 'play-skipped';
  readonly at: number;
  readonly name: string;
  readonly reason: 'no-hosts-matched' | 'no-hosts-left';
  readonly place: Location;
}

export interface BatchStart {
  readonly type: 'batch-start';
  readonly at: number;
  readonly playId: string;
  readonly kind: 'serial' | 'rolling';
  /** Counts from 1. */
  readonly index: number;
  readonly total: number;
  readonly hosts: readonly string[];
  /** Why the batch is smaller than requested, if it is. */
  readonly note?: string;
}

export interface TaskStart {
  readonly type: 'task-start';
  readonly at: number;
  readonly playId: string;
  /** Unique in the run. */
  readonly taskId: string;
  readonly kind: 'task' | 'handler' | 'gather-facts' | 'include';
  /** `role : name`, as Ansible prints it. */
  readonly name: string;
  readonly module: string;
  /** Hosts that run the task, as known at its start. A host that fails earlier in its group sends no result. */
  readonly hosts: readonly string[];
  readonly place: Location;
}

/** The changes that a host is about to receive. The journal writes this to disk before the first frame is sent. */
export interface Intent {
  readonly type: 'intent';
  readonly at: number;
  readonly taskId: string;
  readonly host: string;
  /** One line per change, such as `write /etc/haproxy/haproxy.cfg (1,204 bytes, mode 0644)`. */
  readonly changes: readonly string[];
}

export interface HostRetry {
  readonly type: 'host-retry';
  readonly at: number;
  readonly taskId: string;
  readonly host: string;
  readonly attempt: number;
  readonly retriesLeft: number;
  readonly message: string;
}

/** A long change is still running on a host. Repeated every 15 s, and as soon as it waits for something else. */
export interface HostWait {
  readonly type: 'host-wait';
  readonly at: number;
  readonly host: string;
  /** Such as `drain of cp2: default/web is held by its budget`. */
  readonly message: string;
  /** Since the change began. */
  readonly seconds: number;
}

/** The outcome of a task on a host. `unknown` occurs only in check mode, for results that need a real run. */
export type Outcome = 'ok' | 'changed' | 'failed' | 'skipped' | 'unreachable' | 'unknown';

export interface Diff {
  /** The name of the changed thing, usually a path. */
  readonly subject: string;
  readonly before: string;
  readonly after: string;
}

interface ResultFields {
  readonly at: number;
  readonly taskId: string;
  readonly host: string;
  readonly outcome: Outcome;
  /** The value that `register` stores; `{censored: …}` with no_log. */
  readonly result: JsonObject;
  readonly diffs: readonly Diff[];
  readonly failure?: Failure;
}

export interface ItemResult extends ResultFields {
  readonly type: 'item-result';
  readonly label: string;
}

export interface HostResult extends ResultFields {
  readonly type: 'host-result';
  /** True if the task failed and `ignore_errors` or `ignore_unreachable` applies. */
  readonly ignored: boolean;
  /** True if the task failed inside a block that has a rescue. */
  readonly rescued: boolean;
  readonly delegatedTo?: string;
  readonly durationMs: number;
  /** Names of the handlers that the task notified. */
  readonly notified: readonly string[];
  /** Why the task was skipped or is unknown, such as the condition that was false. */
  readonly note?: string;
}

export interface GuardVerdict {
  readonly type: 'guard-verdict';
  readonly at: number;
  readonly playId: string;
  readonly guard: string;
  /** `wait` is a refusal that may still become a pass; it is sent once per reason. */
  readonly verdict: 'pass' | 'wait' | 'refuse';
  /** The verdict with its numbers: `weakest node w2 keeps 2 of 3 backends, needs 1`. */
  readonly message: string;
}

/**
 * The live API servers behind the balancers during a rollout. Sent when a number changes. It lists the nodes that were just
 * asked; the others keep their last number.
 */
export interface ApiBackends {
  readonly type: 'api-backends';
  readonly at: number;
  readonly playId: string;
  readonly nodes: readonly NodeBackends[];
}

export interface NodeBackends {
  readonly node: string;
  /** `unknown` if the node did not answer. */
  readonly live: number | 'unknown';
}

/** What the probe of rollouts has measured since the start of the run. The last such event has the figures of the run. */
export interface ApiRequests extends ApiFigures {
  readonly type: 'api-requests';
  readonly at: number;
  readonly playId: string;
}

export interface ApiFigures {
  /** Includes all that failed. A request that was repeated counts once. */
  readonly requests: number;
  /** Without the two kinds of failures below. */
  readonly failed: number;
  readonly failedInDowntime: number;
  /** Failures on paths that failed already before the first change. */
  readonly failedAsBefore: number;
  /** Answers of 429 with Retry-After. */
  readonly repeated: number;
  /** Of the requests that succeeded. */
  readonly slowestMs: number;
  /** The first kinds of failures that `failed` counts. */
  readonly failures: readonly FailedRequests[];
  /** The first nodes on which requests failed in a row, whatever the cause. */
  readonly withoutApi: readonly string[];
}

export interface FailedRequests {
  readonly node: string;
  readonly server: string;
  readonly reason: string;
  readonly count: number;
}

/** A handler that was notified on these hosts but did not run before the play ended there. */
export interface HandlerNotRun {
  readonly type: 'handler-not-run';
  readonly at: number;
  readonly playId: string;
  readonly name: string;
  readonly hosts: readonly string[];
  readonly place: Location;
}

export interface Warning {
  readonly type: 'warning';
  /** Set if the problem ended the run or a rollout. */
  readonly severity?: 'error';
  readonly at: number;
  readonly message: string;
  readonly place?: Location;
}

export interface HostCounts {
  readonly ok: number;
  readonly changed: number;
  readonly unreachable: number;
  readonly failed: number;
  readonly skipped: number;
  readonly rescued: number;
  readonly ignored: number;
  readonly unknown: number;
  readonly roundTrips: number;
}

export interface RunEnd {
  readonly type: 'run-end';
  readonly at: number;
  readonly durationMs: number;
  readonly hosts: Readonly<Record<string, HostCounts>>;
  readonly exitCode: number;
  /** True if the run ended before hosts that did not fail had done all their tasks. */
  readonly unfinished?: true;
  /** What the drains of the run have done, in one line. */
  readonly workloads?: string;
}

/** Sends an event to the output. The engine reports everything through this function. */
export type Emit = (event: Event) => void;
