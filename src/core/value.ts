/**
 * A value of a playbook, inventory or template, as exact as in Python.
 *
 * - An integer is a `bigint` and a float is a `number`, so `1` and `1.0` differ, as in Ansible.
 * - A mapping is a `Map`: it keeps the order of insertion, accepts keys that are not strings, and has no prototype.
 *
 * Modules use the same values as `Data`, which is easier to write in JavaScript; `toData` and `fromData` convert
 * without loss. `Json` is only for real JSON: events, the journal, `--json`.
 */
export type Value = null | boolean | bigint | number | string | readonly Value[] | Mapping;
export type Mapping = ReadonlyMap<Value, Value>;

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json;
}

/**
 * A value in the form that modules use: plain objects and numbers, as in JSON. A number without a fraction is an
 * integer. Values that this form would lose, such as `2.0`, are wrapped in `Exact`.
 */
export type Data = null | boolean | number | string | Exact | readonly Data[] | DataObject;
export interface DataObject {
  readonly [key: string]: Data;
}

/**
 * A value that plain JavaScript cannot represent: `2.0`, an integer beyond 2^53, a mapping with keys that are not
 * names.
 */
export class Exact {
  readonly #value: Value;

  constructor(value: Value) {
    this.#value = value;
  }

  get value(): Value {
    return this.#value;
  }

  toJSON(): Json {
    return toJson(this.#value);
  }
}

export function toData(value: Value): Data {
  return convertLevel(value, toData);
}

const sharedData = new WeakMap<object, Data>();
const sharedValues = new WeakMap<object, Value>();

/**
 * Converts like `toData`, but each list and mapping only once, and `fromData` returns the original. So all hosts and
 * tasks that pass the same value share its data.
 */
export function toSharedData(value: Value): Data {
  if (value === null || typeof value !== 'object') return toData(value);
  const known = sharedData.get(value);
  if (known !== undefined) return known;
  const data = convertLevel(value, toSharedData);
  sharedData.set(value, data);
  if (data !== null && typeof data === 'object') sharedValues.set(data, value);
  return data;
}

function convertLevel(value: Value, convertPart: (part: Value) => Data): Data {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : new Exact(value);
  }
  if (typeof value === 'number') return Number.isFinite(value) && !Number.isInteger(value) ? value : new Exact(value);
  if (value === null || typeof value !== 'object') return value;
  if (!isMapping(value)) return value.map(convertPart);
  const entries: [string, Data][] = [];
  for (const [key, item] of value) {
    // JavaScript objects move keys that are integers to the front, which would change the order.
    if (typeof key !== 'string' || /^\d+$/.test(key)) return new Exact(value);
    entries.push([key, convertPart(item)]);
  }
  return Object.fromEntries(entries);
}

/** Reverses `toData`. In plain JSON, a number without a fraction becomes an integer. */
export function fromData(data: Data): Value {
  if (typeof data === 'number') return Number.isInteger(data) ? BigInt(data) : data;
  if (data === null || typeof data !== 'object') return data;
  if (data instanceof Exact) return data.value;
  const original = sharedValues.get(data);
  if (original !== undefined) return original;
  if (isDataList(data)) return data.map(fromData);
  return new Map(Object.entries(data).map(([key, item]) => [key, fromData(item)]));
}

export function isDataObject(data: Data | undefined): data is DataObject {
  return (
    data !== undefined && data !== null && typeof data === 'object' && !isDataList(data) && !(data instanceof Exact)
  );
}

export function isDataList(data: Data | undefined): data is readonly Data[] {
  return Array.isArray(data);
}

export function isMapping(value: unknown): value is Mapping {
  return value instanceof Map;
}

export function isList(value: unknown): value is readonly Value[] {
  return Array.isArray(value);
}

/**
 * Converts a value to JSON. Keys become strings; an integer beyond 2^53 becomes a decimal string, not a wrong number.
 */
export function toJson(value: Value): Json {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : value.toString();
  }
  if (value === null || typeof value !== 'object') return value;
  if (isMapping(value)) {
    return Object.fromEntries([...value].map(([key, item]) => [keyText(key), toJson(item)]));
  }
  return value.map(toJson);
}

/** Converts the fields of a result to JSON, for events and the journal. */
export function jsonFields(fields: DataObject): JsonObject {
  if (hasOnlyJson(fields)) return fields;
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, toJson(fromData(value))]));
}

function hasOnlyJson(fields: DataObject): fields is JsonObject {
  return Object.values(fields).every(isJson);
}

/** Returns whether data is its own JSON, as nearly all results are. */
function isJson(data: Data): boolean {
  if (typeof data === 'number') return Math.abs(data) <= Number.MAX_SAFE_INTEGER;
  if (data === null || typeof data !== 'object') return true;
  return isDataList(data) ? data.every(isJson) : !(data instanceof Exact) && hasOnlyJson(data);
}

export const valueAt = (value: Json | undefined, ...path: readonly string[]): Json | undefined =>
  path.reduce((now, key) => (isJsonObject(now) ? now[key] : undefined), value);

/** Returns the strings in a value, at any depth. */
export function textsIn(value: Json): readonly string[] {
  if (typeof value === 'string') return [value];
  return value === null || typeof value !== 'object' ? [] : Object.values(value).flatMap(textsIn);
}

export function isJsonObject(json: Json | undefined): json is JsonObject {
  return json !== null && typeof json === 'object' && !isJsonList(json);
}

export function isJsonList(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}

/** Writes a key that is not a string in the way of Python's json module. */
export function keyText(key: Value): string {
  return typeof key === 'string' ? key : JSON.stringify(toJson(key));
}
