import { z } from 'zod';
import type { Event } from '../core/events.ts';
import type { Failure } from '../core/failure.ts';
import type { Location } from '../core/source.ts';
import type { Json } from '../core/value.ts';

/** The events in an event log. A change of the type `Event` causes a type error until this schema has it as well. */

const text = z.string();
const texts = z.array(text);
const number = z.number();
const optionalText = text.exactOptional();
const json: z.ZodType<Json> = z.json();

/** A line or column. The limit keeps a damaged log from filling the memory. */
const position = z.int().min(1).max(1_000_000);

/** Restores a location. Of its source, only the line is known, and only if the event log has it. */
const place = z
  .object({
    path: text,
    line: position,
    column: position,
    endLine: position,
    endColumn: position,
    text: text.default(''),
  })
  .transform(({ path, line, column, endLine, endColumn, text }): Location => {
    const source = { path, text: `${'\n'.repeat(line - 1)}${text.padEnd(column - 1)}` };
    const start = line - 1 + column - 1;
    return { source, start, end: endLine === line ? start + endColumn - column : source.text.length };
  });

const failure: z.ZodType<Failure> = z.object({
  reason: z.enum([
    'unreachable',
    'auth-failed',
    'host-key-mismatch',
    'connection-lost',
    'command-failed',
    'timeout',
    'until-not-met',
    'module-refused',
    'template-failed',
    'not-known',
    'assertion-failed',
    'stale',
    'verify-failed',
    'guard-refused',
    'locked',
    'aborted',
    'internal-error',
  ]),
  message: text,
  retry: z.enum(['transient', 'permanent']),
  at: place.exactOptional(),
  command: optionalText,
  exitCode: number.exactOptional(),
  exitMeaning: optionalText,
  stderr: optionalText,
  help: optionalText,
});

const result = {
  at: number,
  taskId: text,
  host: text,
  outcome: z.enum(['ok', 'changed', 'failed', 'skipped', 'unreachable', 'unknown']),
  result: z.record(text, json),
  diffs: z.array(z.object({ subject: text, before: text, after: text })),
  failure: failure.exactOptional(),
};

const counts = z.object({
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

/** The fields of events within a play. */
const inPlay = { at: number, playId: text };

export const eventSchema: z.ZodType<Event> = z.discriminatedUnion('type', [
  z.object({ type: z.literal('run-start'), runId: text, at: number, playbooks: texts, check: z.boolean() }),
  z.object({
    type: z.literal('play-start'),
    ...inPlay,
    name: text,
    hosts: texts,
    strategy: z.enum(['linear', 'free']),
    phase: number.exactOptional(),
    phases: number.exactOptional(),
    cluster: text.exactOptional(),
    version: text.exactOptional(),
    place,
  }),
  z.object({
    type: z.literal('play-skipped'),
    at: number,
    name: text,
    reason: z.enum(['no-hosts-matched', 'no-hosts-left']),
    place,
  }),
  z.object({
    type: z.literal('batch-start'),
    ...inPlay,
    kind: z.enum(['serial', 'rolling']),
    index: number,
    total: number,
    hosts: texts,
    note: optionalText,
  }),
  z.object({
    type: z.literal('task-start'),
    ...inPlay,
    taskId: text,
    kind: z.enum(['task', 'handler', 'gather-facts', 'include']),
    name: text,
    module: text,
    hosts: texts,
    place,
  }),
  z.object({ type: z.literal('host-wait'), at: number, host: text, message: text, seconds: number }),
  z.object({
    type: z.literal('host-retry'),
    at: number,
    taskId: text,
    host: text,
    attempt: number,
    retriesLeft: number,
    message: text,
  }),
  z.object({ type: z.literal('item-result'), ...result, label: text }),
  z.object({
    type: z.literal('host-result'),
    ...result,
    ignored: z.boolean(),
    rescued: z.boolean(),
    delegatedTo: optionalText,
    durationMs: number,
    notified: texts,
    note: optionalText,
  }),
  z.object({
    type: z.literal('guard-verdict'),
    ...inPlay,
    guard: text,
    verdict: z.enum(['pass', 'wait', 'refuse']),
    message: text,
  }),
  z.object({
    type: z.literal('api-backends'),
    ...inPlay,
    nodes: z.array(z.object({ node: text, live: z.union([number, z.literal('unknown')]) })),
  }),
  z.object({
    type: z.literal('api-requests'),
    ...inPlay,
    requests: number,
    failed: number,
    failedInDowntime: number,
    failedAsBefore: number,
    repeated: number,
    slowestMs: number,
    failures: z.array(z.object({ node: text, server: text, reason: text, count: number })),
    withoutApi: texts,
  }),
  z.object({ type: z.literal('handler-not-run'), ...inPlay, name: text, hosts: texts, place }),
  z.object({
    type: z.literal('warning'),
    severity: z.literal('error').exactOptional(),
    at: number,
    message: text,
    place: place.exactOptional(),
  }),
  z.object({
    type: z.literal('run-end'),
    at: number,
    durationMs: number,
    hosts: z.record(text, counts),
    exitCode: number,
    workloads: text.exactOptional(),
    unfinished: z.literal(true).exactOptional(),
  }),
]);
