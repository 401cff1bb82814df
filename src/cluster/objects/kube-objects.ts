import { type Document, parseAllDocuments, Scalar, stringify, visit, type YAMLError } from 'yaml';
import { z } from 'zod';
import type { Diff } from '../../core/events.ts';
import { jsonOf } from '../../core/json-of.ts';
import { createCache } from '../../core/memo.ts';
import { err, ok, type Result, tried } from '../../core/result.ts';
import { isJsonObject, type Json, type JsonObject, valueAt } from '../../core/value.ts';
import { scalarKind, yamlBool, yamlFloat, yamlInteger } from '../../language/python/yaml/scalar.ts';

/** Objects of Kubernetes as JSON: how they are read, named, compared and shown. */

export const ParsedObject = z.record(z.string(), z.json());

/** Unlike `parseGoJson`, it keeps null, which has a meaning in patches and in the values of charts. */
export function parseJson<T>(text: string, schema: z.ZodType<T>): T | undefined {
  return schema.safeParse(jsonOf(text)).data;
}

export function objectAt(value: Json | undefined, ...path: readonly string[]): JsonObject {
  const found = valueAt(value, ...path);
  return isJsonObject(found) ? found : {};
}

export function textAt(value: Json | undefined, ...path: readonly string[]): string {
  const found = valueAt(value, ...path);
  return typeof found === 'string' || typeof found === 'number' ? String(found) : '';
}

export const without = (object: JsonObject, ...keys: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));

/** A module reads its manifest in every round, and one with definitions of kinds has megabytes. */
const manifests = createCache<Result<readonly JsonObject[], string>>(4);

/** Returns the documents of a manifest, without empty ones. An error never quotes the text, which may hold a Secret. */
export const documentsOf = (
  text: string,
  mode: 'strict' | 'lenient' = 'strict',
): Result<readonly JsonObject[], string> =>
  manifests(`${mode}${text}`, () => {
    const objects: JsonObject[] = [];
    const documents = parseAllDocuments(text, { schema: 'failsafe', merge: true, uniqueKeys: false });
    for (const [at, document] of documents.entries()) {
      const [error] = document.errors;
      if (error !== undefined && mode === 'strict') return err(syntaxProblem(error, text));
      const value = typed(document);
      if (value === undefined) return err(`document ${at + 1} has an alias or a merge key that cannot be resolved`);
      const object = ParsedObject.safeParse(value);
      if (object.success) objects.push(object.data);
      else if (value) return err(`document ${at + 1} is no mapping`);
    }
    return ok(objects);
  });

function syntaxProblem({ linePos, code }: YAMLError, text: string): string {
  const line = linePos?.[0].line ?? 1;
  const hasNoBreakSpace = text.split('\n', line).at(-1)?.includes('\u00a0') === true;
  const cause = hasNoBreakSpace ? 'no-break space, U+00A0' : code.toLowerCase().replaceAll('_', ' ');
  return `line ${line} is no valid YAML (${cause})`;
}

/** Gives scalars the types of YAML 1.1, as Ansible and kubectl do: `defaultMode: 0644` is octal. */
function typed(document: Document): unknown {
  visit(document, {
    Scalar(key, node) {
      const { value } = node;
      if (key === 'key' || typeof value !== 'string' || node.type !== Scalar.PLAIN || node.tag?.endsWith(':str'))
        return;
      const kind = scalarKind(value);
      if (kind === 'null') node.value = null;
      else if (kind === 'bool') node.value = yamlBool(value);
      else if (kind === 'int') node.value = Number(yamlInteger(value));
      else if (kind === 'float') node.value = yamlFloat(value);
    },
  });
  return tried(() => document.toJS({ maxAliasCount: 10_000 }));
}

/** Such as `Deployment shop/web`. */
export function titleOf(object: JsonObject): string {
  const name = textAt(object, 'metadata', 'name') || textAt(object, 'metadata', 'generateName');
  return `${textAt(object, 'kind')} ${[textAt(object, 'metadata', 'namespace'), name].filter(Boolean).join('/')}`;
}

/** Leaves out what changes without a change of the definition. */
export function withoutBookkeeping(object: JsonObject): JsonObject {
  const noise = ['managedFields', 'resourceVersion', 'generation', 'uid', 'creationTimestamp'];
  return { ...without(object, 'status'), metadata: without(objectAt(object, 'metadata'), ...noise) };
}

export const isSecret = (object: JsonObject): boolean => textAt(object, 'kind').startsWith('Secret');

/** Names a value of a Secret that is no text. The API would reject that Secret with an error that has the value. */
export function unquotedSecretIn(object: JsonObject): string | undefined {
  if (textAt(object, 'kind') !== 'Secret' || textAt(object, 'apiVersion') !== 'v1') return undefined;
  const [key] =
    ['data', 'stringData']
      .flatMap((field) => Object.entries(objectAt(object, field)))
      .find(([, value]) => value !== null && typeof value !== 'string') ?? [];
  return key === undefined ? undefined : `the Secret ${textAt(object, 'metadata', 'name')} has no text in "${key}"`;
}

/** `kubectl apply` copies the whole definition into it, with the data of a Secret. */
const lastApplied = 'metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]';

/** Returns the diff of an object. Of a Secret it shows the keys, and which of them change. */
export function objectDiff(
  before: JsonObject | undefined,
  after: JsonObject | undefined,
  hidden: readonly string[] = [],
): Diff {
  const shown = (object: JsonObject | undefined, old?: JsonObject): string =>
    object === undefined
      ? ''
      : stringify(hideFields(masked(withoutBookkeeping(object), old), [lastApplied, ...hidden]), { lineWidth: 0 });
  return { subject: titleOf(after ?? before ?? {}), before: shown(before), after: shown(after, before) };
}

function masked(object: JsonObject, old: JsonObject | undefined): JsonObject {
  if (!isSecret(object)) return object;
  const fields = ['data', 'stringData'].filter((field) => field in object);
  const hide = (field: string): JsonObject =>
    Object.fromEntries(
      Object.entries(objectAt(object, field)).map(([key, value]) => {
        const former = objectAt(old, field)[key];
        return [key, former === undefined || former === value ? '(hidden)' : '(hidden, changed)'];
      }),
    );
  return { ...object, ...Object.fromEntries(fields.map((field) => [field, hide(field)])) };
}

/** Returns the items of a `List`, or else the object itself. */
export function itemsOf(object: JsonObject): readonly JsonObject[] {
  const kind = textAt(object, 'kind');
  const items = kind.endsWith('List') ? z.array(ParsedObject).safeParse(object['items']).data : undefined;
  if (items === undefined) return [object];
  const common = kind === 'List' ? {} : { kind: kind.slice(0, -'List'.length) };
  return items.map((item) => ({ apiVersion: object['apiVersion'] ?? 'v1', ...common, ...item }));
}

/** Removes fields such as `spec.containers[0].env` or `metadata.annotations[a.b/c]`, and what is empty without them. */
export function hideFields(object: JsonObject, fields: readonly string[]): JsonObject {
  const paths = fields.map((field) => [...field.matchAll(/\[([^\]]*)\]|[^.[]+/g)].map(([all, key]) => key ?? all));
  return objectAt(withoutPaths(object, paths));
}

function withoutPaths(value: Json, paths: readonly (readonly string[])[]): Json {
  if (value === null || typeof value !== 'object') return value;
  const entries = Object.entries(value).flatMap(([key, item]): [string, Json][] => {
    const below = paths.filter(([first]) => first === key).map((path) => path.slice(1));
    if (below.length === 0) return [[key, item]];
    const rest = withoutPaths(item, below);
    const isEmpty = typeof rest === 'object' && rest !== null && Object.keys(rest).length === 0;
    return isEmpty || below.some((path) => path.length === 0) ? [] : [[key, rest]];
  });
  return isJsonObject(value) ? Object.fromEntries(entries) : entries.map(([, item]) => item);
}
