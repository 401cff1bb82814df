import type { SettingPath } from '../../../cluster/model/settings/problem.ts';
import { type Location, placeText } from '../../../core/source.ts';
import { isList, isMapping, type JsonObject, keyText, toJson, type Value } from '../../../core/value.ts';
import { OMIT } from '../../../language/expr/api.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import type { Term } from '../../../language/vars/term.ts';

/** One place that gives a setting a value. */
export interface Definition {
  readonly term: Term;
  readonly value: Value;
  /** The parts that could not be evaluated. In `value`, each is an empty text. */
  readonly unknown: readonly SettingPath[];
}

/** The definitions of each setting that a host has, weakest first. */
export type Definitions = ReadonlyMap<string, readonly Definition[]>;

/** Returns the value of each setting. Mappings merge over all definitions; null removes a key, or restores the default. */
export function mergedValues(definitions: Definitions): JsonObject {
  return Object.fromEntries(
    [...definitions].flatMap(([name, all]) => {
      const value = mergedValue(name, all);
      return value === null ? [] : [[name, toJson(value)]];
    }),
  );
}

function mergedValue(name: string, definitions: readonly Definition[]): Value {
  return definitions.reduce<Value>((weaker, { value }) => merge(weaker, value, [name]), null);
}

/** In the values of a chart, null goes on to Helm, for which it removes a default of the chart. */
const isInChartValues = ([setting, , field]: readonly Value[]): boolean => setting === 'addons' && field === 'values';

function merge(weaker: Value, stronger: Value, path: readonly Value[]): Value {
  if (stronger === OMIT) return weaker;
  if (!isMapping(stronger)) return stronger;
  const merged = new Map(isMapping(weaker) ? weaker : []);
  for (const [key, given] of stronger) {
    const value = merge(merged.get(key) ?? null, given, [...path, key]);
    if (value === null && !(given === null && isInChartValues(path))) merged.delete(key);
    else merged.set(key, value);
  }
  return merged;
}

/** The places of a part of a setting: of its key, if it has one, and of its value. */
interface Place {
  readonly key: Location;
  readonly value: Location;
}

/** Finds a part in the strongest definition that has it. If none has it, finds the nearest level above it. */
export function placeOf(definitions: Definitions, [name, ...parts]: SettingPath): Place | undefined {
  let best: (Place & { readonly depth: number }) | undefined;
  for (const definition of definitions.get(name) ?? []) {
    const found = descend(definition, parts);
    if (best === undefined || found.depth >= best.depth) best = found;
  }
  return best;
}

function descend(definition: Definition, parts: readonly (string | number)[]): Place & { readonly depth: number } {
  let { term, value } = definition;
  let key = term.at;
  for (const [depth, part] of parts.entries()) {
    const found = partOf(value, part);
    if (found === undefined) return { key, value: term.at, depth };
    value = found.value;
    // The parts of a template's value have the place of the template.
    if (term.kind === 'list') {
      term = term.items[Number(found.key)] ?? term;
      key = term.at;
    } else if (term.kind === 'mapping') {
      const entry = term.entries.findLast((one) => constantOf(one.key) === found.key);
      key = entry?.key.at ?? key;
      term = entry?.value ?? { kind: 'constant', value, at: term.at };
    }
  }
  return { key, value: term.at, depth: parts.length };
}

/** In a list of flags, a text finds the item of that name. */
function partOf(value: Value, part: string | number): { readonly key: Value; readonly value: Value } | undefined {
  if (isList(value)) {
    const index =
      typeof part === 'number' ? part : value.findIndex((item) => isMapping(item) && item.get('name') === part);
    const item = value[index];
    return item === undefined ? undefined : { key: index, value: item };
  }
  const entry = isMapping(value) ? [...value].find(([key]) => keyText(key) === part) : undefined;
  return entry === undefined ? undefined : { key: entry[0], value: entry[1] };
}

/** Returns "file:line:column" for every part of the named settings, by its dotted path. */
export function placesOf(definitions: Definitions, names: readonly string[]): Record<string, string> {
  const places: Record<string, string> = {};
  const visit = (path: SettingPath, value: Value): void => {
    const place = placeOf(definitions, path);
    if (place !== undefined) places[path.join('.')] = placeText(place.key);
    if (isMapping(value)) for (const [key, item] of value) visit([...path, keyText(key)], item);
    else if (isList(value)) for (const [index, item] of value.entries()) visit([...path, index], item);
  };
  for (const name of names) visit([name], mergedValue(name, definitions.get(name) ?? []));
  return places;
}
