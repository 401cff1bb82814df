import { z } from 'zod';
import { Failure, fields, place } from './failure.ts';
import type { JsonObject } from './value.ts';

// A run uses only the types. The schemas read its event log.

const text = z.string();
const texts = z.array(text).readonly();
const json: z.ZodType<JsonObject> = z.record(text, z.json());
const number = z.number();
/** Milliseconds since the epoch, within the range of a `Date`. */
const time = number.min(0).max(8.64e15);

const RunStart = fields({
  type: z.literal('run-start'),
  runId: text,
  at: time,
  playbooks: texts,
  check: z.boolean(),
});
export type RunStart = z.output<typeof RunStart>;

const PlayStart = fields({
  type: z.literal('play-start'),
  at: time,
  /** Unique in the run; tasks refer to it. */
  playId: text,
  name: text,
  hosts: texts,
  /** With `free`, hosts do not wait for each other, and each host has its own task ids. */
  strategy: z.enum(['linear', 'free']),
  /** In an operation: the number of the play from 1, and that of all plays of the run. */
  phase: number.exactOptional(),
  phases: number.exactOptional(),
  /** In an operation: the name of the cluster, and the version of Kubernetes that the inventory states. */
  cluster: text.exactOptional(),
  version: text.exactOptional(),
  place,
});
export type PlayStart = z.output<typeof PlayStart>;

const PlaySkipped = fields({
  type: z.literal('play-skipped'),
  at: time,
  name: text,
  reason: z.enum(['no-hosts-matched', 'no-hosts-left']),
  place,
});

const BatchStart = fields({
  type: z.literal('batch-start'),
  at: time,
  playId: text,
  kind: z.enum(['serial', 'rolling']),
  /** Counts from 1. */
  index: number,
  total: number,
  hosts: texts,
  /** Why the batch is smaller than requested, if it is. */
  note: text.exactOptional(),
});
export type BatchStart = z.output<typeof BatchStart>;

/** A rollout waits between two batches, for a time or for a confirmation. In check mode it only says so. */
const RolloutPause = fields({
  type: z.literal('rollout-pause'),
  at: time,
  message: text,
  /** The hosts of the rollout that have not begun. */
  remaining: texts,
});

const TaskStart = fields({
  type: z.literal('task-start'),
  at: time,
  playId: text,
  /** Unique in the run. */
  taskId: text,
  kind: z.enum(['task', 'handler', 'gather-facts', 'include']),
  /** `role : name`, as Ansible prints it. */
  name: text,
  module: text,
  /** Hosts that run the task, as known at its start. A host that fails earlier in its group sends no result. */
  hosts: texts,
  place,
});
export type TaskStart = z.output<typeof TaskStart>;

/** The changes that a host is about to receive. The journal writes this to disk before the first frame is sent. */
const Intent = fields({
  type: z.literal('intent'),
  at: time,
  taskId: text,
  host: text,
  /** One line per change, such as `write /etc/haproxy/haproxy.cfg (1,204 bytes, mode 0644)`. */
  changes: texts,
  /** True if none of them counts as a change, as with an update of the package index. */
  quiet: z.boolean().optional(),
});

const HostRetry = fields({
  type: z.literal('host-retry'),
  at: time,
  taskId: text,
  host: text,
  attempt: number,
  retriesLeft: number,
  message: text,
});

/** A long change is still running on a host. Repeated every 15 s, and as soon as it waits for something else. */
const HostWait = fields({
  type: z.literal('host-wait'),
  at: time,
  host: text,
  /** Such as `drain of cp2: default/web is held by its budget`. */
  message: text,
  /** Since the change began. */
  seconds: number,
});
export type HostWait = z.output<typeof HostWait>;

/** The outcome of a task on a host. `unknown` occurs only in check mode, for results that need a real run. */
const Outcome = z.enum(['ok', 'changed', 'failed', 'skipped', 'unreachable', 'unknown']);
export type Outcome = z.output<typeof Outcome>;

export const Diff = fields({
  /** The name of the changed thing, usually a path. */
  subject: text,
  before: text,
  after: text,
});
export type Diff = z.output<typeof Diff>;

const ResultFields = fields({
  at: time,
  taskId: text,
  host: text,
  outcome: Outcome,
  /** The value that `register` stores; `{censored: …}` with no_log. */
  result: json,
  diffs: z.array(Diff).readonly(),
  failure: Failure.exactOptional(),
});

const ItemResult = fields({
  ...ResultFields.unwrap().shape,
  type: z.literal('item-result'),
  label: text,
});
export type ItemResult = z.output<typeof ItemResult>;

const HostResult = fields({
  ...ResultFields.unwrap().shape,
  type: z.literal('host-result'),
  /** True if the task failed and `ignore_errors` or `ignore_unreachable` applies. */
  ignored: z.boolean(),
  /** True if the task failed inside a block that has a rescue. */
  rescued: z.boolean(),
  /** True if the task failed after it had begun to change the host, and `changed` does not count it. */
  partial: z.literal(true).exactOptional(),
  delegatedTo: text.exactOptional(),
  durationMs: number,
  /** Names of the handlers that the task notified. */
  notified: texts,
  /** Why the task was skipped or is unknown, such as the condition that was false. */
  note: text.exactOptional(),
});
export type HostResult = z.output<typeof HostResult>;

const GuardVerdict = fields({
  type: z.literal('guard-verdict'),
  at: time,
  playId: text,
  guard: text,
  /** `wait` is a refusal that may still become a pass; it is sent once per reason. */
  verdict: z.enum(['pass', 'wait', 'refuse']),
  /** The verdict with its numbers: `weakest node w2 keeps 2 of 3 backends, needs 1`. */
  message: text,
  /** True if the batch stops the API, and passes because the operator has accepted that. */
  downtime: z.literal(true).exactOptional(),
});
export type GuardVerdict = z.output<typeof GuardVerdict>;

const NodeBackends = fields({
  node: text,
  /** `unknown` if the node did not answer. */
  live: z.union([number, z.literal('unknown')]),
});
export type NodeBackends = z.output<typeof NodeBackends>;

/**
 * The live API servers behind the balancers during a rollout. Sent when a number changes. It lists the nodes that were just
 * asked; the others keep their last number.
 */
const ApiBackends = fields({
  type: z.literal('api-backends'),
  at: time,
  playId: text,
  nodes: z.array(NodeBackends).readonly(),
});

const FailedRequests = fields({
  node: text,
  server: text,
  reason: text,
  count: number,
});
export type FailedRequests = z.output<typeof FailedRequests>;

const ApiFigures = fields({
  /** Includes all that failed. A request that was repeated counts once. */
  requests: number,
  /** Without the two kinds of failures below. */
  failed: number,
  failedInDowntime: number,
  /** Failures on paths that failed already before the first change. */
  failedAsBefore: number,
  /** Answers of 429 with Retry-After. */
  repeated: number,
  /** Of the requests that succeeded. */
  slowestMs: number,
  /** The first kinds of failures that `failed` counts. */
  failures: z.array(FailedRequests).readonly(),
  /** The first nodes on which requests failed in a row, whatever the cause. */
  withoutApi: texts,
});
export type ApiFigures = z.output<typeof ApiFigures>;

/** What the probe of rollouts has measured since the start of the run. The last such event has the figures of the run. */
const ApiRequests = fields({
  ...ApiFigures.unwrap().shape,
  type: z.literal('api-requests'),
  at: time,
  playId: text,
});

/** A handler that was notified on these hosts but did not run before the play ended there. */
const HandlerNotRun = fields({
  type: z.literal('handler-not-run'),
  at: time,
  playId: text,
  name: text,
  hosts: texts,
  place,
});
export type HandlerNotRun = z.output<typeof HandlerNotRun>;

/** What an operation will do, or why it is refused. It comes before the confirmation and before the tasks. */
const OperationPlan = fields({
  type: z.literal('operation-plan'),
  at: time,
  /** The file name of the playbook. */
  operation: text,
  /** Each has the `host` and its work. */
  visits: z.array(json).readonly(),
  /** Each has `kind`, `host` and `reason`. What refuses the operation also has a `code`. */
  findings: z.array(json).readonly(),
  /** The plan in lines; empty if the operation is refused. */
  report: texts,
});
export type OperationPlan = z.output<typeof OperationPlan>;

const Warning = fields({
  type: z.literal('warning'),
  /** Set if the problem ended the run or a rollout. */
  severity: z.literal('error').exactOptional(),
  at: time,
  message: text,
  place: place.exactOptional(),
});
export type Warning = z.output<typeof Warning>;

const HostCounts = fields({
  ok: number,
  changed: number,
  unreachable: number,
  failed: number,
  skipped: number,
  rescued: number,
  ignored: number,
  unknown: number,
  roundTrips: number,
});
export type HostCounts = z.output<typeof HostCounts>;

const RunEnd = fields({
  type: z.literal('run-end'),
  at: time,
  durationMs: number,
  hosts: z.record(text, HostCounts).readonly(),
  exitCode: number,
  /** True if the run ended before hosts that did not fail had done all their tasks. */
  unfinished: z.literal(true).exactOptional(),
  /** The number of results with `partial`. The counts of `hosts` are Ansible's, which leave them out. */
  partialChanges: number.exactOptional(),
  /** What the drains of the run have done, in one line. */
  workloads: text.exactOptional(),
});
export type RunEnd = z.output<typeof RunEnd>;

/**
 * Every event of a run. Views, the journal and the exit code are computed from this closed union alone. All text in it
 * is redacted.
 */
export const Event = z.discriminatedUnion('type', [
  RunStart,
  PlayStart,
  PlaySkipped,
  BatchStart,
  RolloutPause,
  TaskStart,
  Intent,
  HostRetry,
  HostWait,
  ItemResult,
  HostResult,
  GuardVerdict,
  ApiBackends,
  ApiRequests,
  HandlerNotRun,
  OperationPlan,
  Warning,
  RunEnd,
]);
export type Event = z.output<typeof Event>;

/** Sends an event to the output. The engine reports everything through this function. */
export type Emit = (event: Event) => void;
