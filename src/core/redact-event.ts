import type {
  BatchStart,
  Diff,
  Event,
  GuardVerdict,
  HostCounts,
  HostResult,
  Outcome,
  NodeBackends,
  PlaySkipped,
  PlayStart,
  TaskStart,
  Warning,
} from './events.ts';
import type { Failure } from './failure.ts';
import type { Redactor } from './redact.ts';
import { unreachable } from './result.ts';
import type { Location, Source } from './source.ts';
import { isJsonObject, type JsonObject } from './value.ts';

/** A rule for each field of an object. A new field of an event causes a type error until it has a rule. */
type Rules<T> = { readonly [Key in keyof T]-?: (value: NonNullable<T[Key]>) => NonNullable<T[Key]> };

/** Values that cannot contain a secret: numbers, booleans, and words from fixed lists. */
type Closed =
  | number
  | boolean
  | NodeBackends['live']
  | Event['type']
  | Outcome
  | BatchStart['kind']
  | TaskStart['kind']
  | PlayStart['strategy']
  | PlaySkipped['reason']
  | GuardVerdict['verdict']
  | NonNullable<Warning['severity']>
  | Failure['reason' | 'retry'];

/** Returns a value unchanged. Arbitrary text is a type error. */
function safe<Value extends Closed>(value: Value): Value {
  return value;
}

/** Redacts every field of an event that can contain a secret. */
export type RedactEvent = (event: Event) => Event;

/**
 * Creates the redactor of events. `isPublic` returns whether a host is in the inventory. Such names are not redacted,
 * since views identify hosts by them.
 */
export function createRedactEvent(redactor: Redactor, isPublic: (host: string) => boolean): RedactEvent {
  const { text } = redactor;
  const texts = (list: readonly string[]): readonly string[] => list.map(text);
  const host = (name: string): string => (isPublic(name) ? name : text(name));
  const hosts = (names: readonly string[]): readonly string[] => names.map(host);
  const place = createRedactPlace(redactor);
  const result = (value: JsonObject): JsonObject => {
    const redacted = redactor.json(value);
    return isJsonObject(redacted) ? redacted : {};
  };

  const failure: Rules<Failure> = {
    reason: safe,
    message: text,
    retry: safe,
    at: place,
    command: text,
    exitCode: safe,
    exitMeaning: text,
    stderr: text,
    help: text,
  };
  const diff: Rules<Diff> = { subject: text, before: text, after: text };
  const resultFields = {
    at: safe,
    taskId: generated,
    host,
    outcome: safe,
    result,
    diffs: (diffs: readonly Diff[]) => diffs.map((one) => apply(diff, one)),
    failure: (one: Failure) => apply(failure, one),
  };
  const hostResult: Rules<HostResult> = {
    ...resultFields,
    type: safe,
    ignored: safe,
    rescued: safe,
    delegatedTo: host,
    durationMs: safe,
    notified: texts,
    note: text,
  };
  const counts = (all: Readonly<Record<string, HostCounts>>): Readonly<Record<string, HostCounts>> =>
    Object.fromEntries(Object.entries(all).map(([name, count]) => [host(name), count]));
  const nodes = (all: readonly NodeBackends[]): readonly NodeBackends[] =>
    all.map((one) => apply({ node: host, live: safe }, one));

  return (event) => {
    switch (event.type) {
      case 'run-start':
        return apply({ type: safe, runId: generated, at: safe, playbooks: texts, check: safe }, event);
      case 'play-start':
        return apply(
          {
            type: safe,
            at: safe,
            playId: generated,
            name: text,
            hosts,
            strategy: safe,
            phase: safe,
            phases: safe,
            cluster: text,
            version: text,
            place,
          },
          event,
        );
      case 'play-skipped':
        return apply({ type: safe, at: safe, name: text, reason: safe, place }, event);
      case 'batch-start':
        return apply(
          {
            type: safe,
            at: safe,
            playId: generated,
            kind: safe,
            index: safe,
            total: safe,
            hosts,
            note: text,
          },
          event,
        );
      case 'task-start':
        return apply(
          {
            type: safe,
            at: safe,
            playId: generated,
            taskId: generated,
            kind: safe,
            name: text,
            module: text,
            hosts,
            place,
          },
          event,
        );
      case 'intent':
        return apply({ type: safe, at: safe, taskId: generated, host, changes: texts }, event);
      case 'host-retry':
        return apply(
          {
            type: safe,
            at: safe,
            taskId: generated,
            host,
            attempt: safe,
            retriesLeft: safe,
            message: text,
          },
          event,
        );
      case 'host-wait':
        return apply({ type: safe, at: safe, host, message: text, seconds: safe }, event);
      case 'item-result':
        return apply({ ...resultFields, type: safe, label: text }, event);
      case 'host-result':
        return apply(hostResult, event);
      case 'guard-verdict':
        return apply({ type: safe, at: safe, playId: generated, guard: text, verdict: safe, message: text }, event);
      case 'api-backends':
        return apply({ type: safe, at: safe, playId: generated, nodes }, event);
      case 'api-requests':
        return apply(
          {
            type: safe,
            at: safe,
            playId: generated,
            requests: safe,
            failed: safe,
            failedInDowntime: safe,
            failedAsBefore: safe,
            repeated: safe,
            slowestMs: safe,
            failures: (all) => all.map((one) => apply({ node: host, server: text, reason: text, count: safe }, one)),
            withoutApi: hosts,
          },
          event,
        );
      case 'handler-not-run':
        return apply({ type: safe, at: safe, playId: generated, name: text, hosts, place }, event);
      case 'warning':
        return apply({ type: safe, severity: safe, at: safe, message: text, place }, event);
      case 'run-end':
        return apply(
          { type: safe, at: safe, durationMs: safe, hosts: counts, exitCode: safe, unfinished: safe, workloads: text },
          event,
        );
      default:
        return unreachable(event);
    }
  };
}

/** Returns an id unchanged. The engine generates the ids of runs, plays and tasks, and views match events by them. */
function generated(id: string): string {
  return id;
}

function apply<T extends object>(rules: Rules<T>, object: T): T {
  const copy = { ...object };
  for (const key in rules) if (key in copy) copy[key] = redacted(rules, key, copy[key]);
  return copy;
}

function redacted<T, Key extends keyof T>(rules: Rules<T>, key: Key, value: T[Key]): T[Key] {
  return value === undefined || value === null ? value : rules[key](value);
}

/**
 * Creates a function that redacts the source text of a place. Caches the result per source until there is a new secret.
 */
function createRedactPlace({ text, cover, version }: Redactor): (place: Location) => Location {
  const known = new WeakMap<Source, { readonly version: number; readonly source: Source }>();
  return (place) => {
    const { source } = place;
    const before = known.get(source);
    if (before?.version === version()) return before.source === source ? place : { ...place, source: before.source };
    const shown = { path: text(source.path), text: cover(source.text) };
    const isSame = shown.path === source.path && shown.text === source.text;
    known.set(source, { version: version(), source: isSame ? source : shown });
    return isSame ? place : { ...place, source: shown };
  };
}
