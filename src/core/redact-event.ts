import type { Diff, Event, HostCounts, HostResult, NodeBackends } from './events.ts';
import type { Failure } from './failure.ts';
import type { Redactor } from './redact.ts';
import { unreachable } from './result.ts';
import type { Location, Source } from './source.ts';
import { isJsonObject, type JsonObject } from './value.ts';

type Rule<Value> = (value: NonNullable<Value>) => NonNullable<Value>;

/** Is never for values that cannot contain a secret: numbers, booleans, and words from fixed lists. */
type Open<Value> = string extends Value ? string : Extract<Value, object>;

/** A new field of an event that can contain a secret causes a type error until it has a rule. */
type Rules<T> = { readonly [Key in keyof T]?: Rule<T[Key]> } & {
  readonly [Key in keyof T as [Open<T[Key]>] extends [never] ? never : Key]-?: unknown;
};

/**
 * Creates the redactor of events. `isPublic` returns whether a host is in the inventory. Such names are not redacted,
 * since views identify hosts by them.
 */
export function createRedactEvent(redactor: Redactor, isPublic: (host: string) => boolean): (event: Event) => Event {
  const { text } = redactor;
  const texts = (list: readonly string[]): readonly string[] => list.map(text);
  const host = (name: string): string => (isPublic(name) ? name : text(name));
  const hosts = (names: readonly string[]): readonly string[] => names.map(host);
  const place = createRedactPlace(redactor);
  const result = (value: JsonObject): JsonObject => {
    const redacted = redactor.json(value);
    return isJsonObject(redacted) ? redacted : {};
  };
  const results = (all: readonly JsonObject[]): readonly JsonObject[] => all.map(result);

  const failure: Rules<Failure> = {
    message: text,
    at: place,
    command: text,
    exitMeaning: text,
    stderr: text,
    help: text,
  };
  const diff: Rules<Diff> = { subject: text, before: text, after: text };
  const resultFields = {
    taskId: generated,
    host,
    result,
    diffs: (diffs: readonly Diff[]) => diffs.map((one) => apply(diff, one)),
    failure: (one: Failure) => apply(failure, one),
  };
  const hostResult: Rules<HostResult> = {
    ...resultFields,
    delegatedTo: host,
    notified: texts,
    note: text,
  };
  const counts = (all: Readonly<Record<string, HostCounts>>): Readonly<Record<string, HostCounts>> =>
    Object.fromEntries(Object.entries(all).map(([name, count]) => [host(name), count]));
  const nodes = (all: readonly NodeBackends[]): readonly NodeBackends[] => all.map((one) => apply({ node: host }, one));

  return (event) => {
    switch (event.type) {
      case 'run-start':
        return apply({ runId: generated, playbooks: texts }, event);
      case 'play-start':
        return apply({ playId: generated, name: text, hosts, cluster: text, version: text, place }, event);
      case 'play-skipped':
        return apply({ name: text, place }, event);
      case 'batch-start':
        return apply({ playId: generated, hosts, note: text }, event);
      case 'rollout-pause':
        return apply({ message: text, remaining: hosts }, event);
      case 'task-start':
        return apply({ playId: generated, taskId: generated, name: text, module: text, hosts, place }, event);
      case 'intent':
        return apply({ taskId: generated, host, changes: texts }, event);
      case 'host-retry':
        return apply({ taskId: generated, host, message: text }, event);
      case 'host-wait':
        return apply({ host, message: text }, event);
      case 'item-result':
        return apply({ ...resultFields, label: text }, event);
      case 'host-result':
        return apply(hostResult, event);
      case 'guard-verdict':
        return apply({ playId: generated, guard: text, message: text }, event);
      case 'api-backends':
        return apply({ playId: generated, nodes }, event);
      case 'api-requests':
        return apply(
          {
            playId: generated,
            failures: (all) => all.map((one) => apply({ node: host, server: text, reason: text }, one)),
            withoutApi: hosts,
          },
          event,
        );
      case 'handler-not-run':
        return apply({ playId: generated, name: text, hosts, place }, event);
      case 'operation-plan':
        return apply({ operation: text, visits: results, findings: results, report: texts }, event);
      case 'warning':
        return apply({ message: text, place }, event);
      case 'run-end':
        return apply({ hosts: counts, workloads: text }, event);
      default:
        return unreachable(event);
    }
  };
}

/** Returns an id unchanged. The engine generates the ids of runs, plays and tasks, and views match events by them. */
function generated(id: string): string {
  return id;
}

function apply<T extends object>(rules: NoInfer<Rules<T>>, object: T): T {
  const byKey: { readonly [Key in keyof T]?: Rule<T[Key]> } = rules;
  const copy: T = { ...object };
  for (const key in byKey) {
    const [rule, value] = [byKey[key], copy[key]];
    if (rule !== undefined && value !== undefined && value !== null) copy[key] = rule(value);
  }
  return copy;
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
