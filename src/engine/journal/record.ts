import { z } from 'zod';
import type { Json } from '../../core/value.ts';

/** Identifies one call of a task. A later run has the same key if the task's text and arguments are the same. */
const taskKey = z.object({
  /** The task's id: its file and its position there. */
  id: z.string(),
  /** The index of the loop item; -1 without a loop. */
  item: z.number(),
  /**
   * A keyed digest of the arguments. The key belongs to the journal, so that nobody can guess a secret from the digest.
   */
  arguments: z.string(),
});

const json: z.ZodType<Json> = z.json();

const handler = z.object({
  /** See `handlerKey` in engine/context.ts. */
  key: z.string(),
  name: z.string(),
});

/** A handler that a host still has to run. */
const pendingHandler = handler.extend({ host: z.string() });

/** A state of a host that must not last, and the task that ends it. See `Interim` in modules/contract/define.ts. */
const interimState = z.object({
  /** The host that the task works on. */
  host: z.string(),
  module: z.string(),
  state: z.string(),
  ofCluster: z.literal(true).optional(),
  endsWithRun: z.literal(true).optional(),
  /** The arguments of the task that ends the state. */
  end: z.record(z.string(), json),
  /** The keywords that gave the interrupted task its connection and user. */
  keywords: z.record(z.string(), json),
});

/** The input of a run. Texts are paths or names; digests show whether something has changed since. */
const runRecord = z.object({
  kind: z.literal('run'),
  version: z.literal(1),
  runId: z.string(),
  /** Milliseconds since the epoch, like every `at`. */
  at: z.number(),
  playbooks: z.array(z.string()),
  inventory: z.array(z.string()),
  /** Digests of all files that were read, by path, and of the extra variables. */
  inputs: z.record(z.string(), z.string()),
  /** The text of `--limit`, with names instead of `@failed`. */
  limit: z.string().optional(),
  by: z.object({ user: z.string(), host: z.string(), pid: z.number(), started: z.string() }),
  /** Handlers that earlier runs notified and that never ran. */
  pending: z.array(pendingHandler),
  /** States that an interrupted run left behind. */
  interims: z.array(interimState).default([]),
  /** Runs of the same work that were going on when this one began, which does not know what they left. */
  beside: z.array(z.string()).optional(),
  /** The run that this one continues. The records of it that are still needed are copied after this record. */
  resumes: z.string().optional(),
});

/** `repeats` is true if running the call again may do its work twice, since the host does not show whether it was done. */
const intentTask = taskKey.extend({ repeats: z.boolean().optional() });

/** The changes of a group on a host. On disk before the first of them is sent. */
const intentRecord = z.object({
  kind: z.literal('intent'),
  at: z.number(),
  host: z.string(),
  tasks: z.array(intentTask),
  /** One line per change, without secrets. */
  changes: z.array(z.string()),
  /** The handlers that each task notifies if it changes something, by task id. */
  notifies: z.record(z.string(), z.array(handler)),
});

const resultRecord = z.object({
  kind: z.literal('result'),
  at: z.number(),
  host: z.string(),
  task: taskKey,
  outcome: z.enum(['ok', 'changed', 'failed', 'skipped', 'unreachable', 'unknown']),
  /** Set if the call failed after it had begun to change the host. */
  partial: z.boolean().optional(),
  /** The encrypted result of the module. Stored only if the task would return something else when it ran again. */
  sealed: z.string().optional(),
});

/** The handlers that a task notified on a host. Written when the task has finished there with all its items. */
const notifiedRecord = z.object({
  kind: z.literal('notified'),
  at: z.number(),
  host: z.string(),
  /** The id of the task. */
  task: z.string(),
  handlers: z.array(handler),
});

/** A handler that has run on a host. */
const handledRecord = z.object({
  kind: z.literal('handled'),
  at: z.number(),
  host: z.string(),
  /** See `handlerKey` in engine/context.ts. */
  key: z.string(),
});

/** An interim state has begun, or is about to begin. On disk before its first change is sent. */
const interimRecord = interimState.extend({ kind: z.literal('interim'), at: z.number() });

/** An interim state is over. */
const overRecord = z.object({
  kind: z.literal('over'),
  at: z.number(),
  host: z.string(),
  module: z.string(),
  state: z.string(),
});

/** The position in a rollout, or in a play with `serial`. */
const batchRecord = z.object({
  kind: z.literal('batch'),
  at: z.number(),
  index: z.number(),
  total: z.number(),
  hosts: z.array(z.string()),
});

const endRecord = z.object({
  kind: z.literal('end'),
  at: z.number(),
  exitCode: z.number(),
  failed: z.array(z.string()),
  unreachable: z.array(z.string()),
  pending: z.array(pendingHandler),
});

export const journalRecord = z.discriminatedUnion('kind', [
  runRecord,
  intentRecord,
  resultRecord,
  notifiedRecord,
  handledRecord,
  interimRecord,
  overRecord,
  batchRecord,
  endRecord,
]);

export type JournalRecord = Readonly<z.infer<typeof journalRecord>>;
export type RunRecord = Readonly<z.infer<typeof runRecord>>;
export type ResultRecord = Readonly<z.infer<typeof resultRecord>>;
export type BatchRecord = Readonly<z.infer<typeof batchRecord>>;
export type EndRecord = Readonly<z.infer<typeof endRecord>>;
export type IntentTask = Readonly<z.infer<typeof intentTask>>;
export type TaskKey = Readonly<z.infer<typeof taskKey>>;
export type HandlerName = Readonly<z.infer<typeof handler>>;
export type InterimState = Readonly<z.infer<typeof interimState>>;
export type PendingHandler = Readonly<z.infer<typeof pendingHandler>>;
