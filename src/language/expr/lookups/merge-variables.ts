import { defineLookup } from '../define.ts';
import { oneOf } from '../filters/list.ts';
import { asItems, asText } from '../runtime/coerce.ts';
import { equal } from '../runtime/compare.ts';
import { dictGet, keyIn } from '../runtime/dict.ts';
import { fail } from '../runtime/failure.ts';
import { known } from '../runtime/force.ts';
import { patternOf } from '../runtime/pattern.ts';
import { optional } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';
import { type Dict, isDict, isList, type Runtime, type Val } from '../runtime/value.ts';
import { noFallback, variable } from './variable.ts';

export const mergeVariables = defineLookup({
  name: 'merge_variables',
  collection: 'community.general',
  terms: 'patterns of names',
  summary: 'Merges the lists or dicts in all variables whose names match, in the order of the names',
  params: [
    optional('pattern_type', 'regex'),
    optional('initial_value'),
    optional('override', 'error'),
    optional('groups'),
  ],
  run(terms, options, rt) {
    const mayReplace = oneOf(options.get('override'), ['error', 'warn', 'ignore'], 'The option "override"') !== 'error';
    const sources = sourcesOf(known(options.get('groups') ?? null), rt);
    return terms.map((term) => {
      const matches = matcher(asText(term, 'The pattern'), options, rt);
      let merged: Val = known(options.get('initial_value') ?? null);
      for (const { names, valueOf } of sources)
        for (const name of names.filter(matches).sort())
          merged = joined(merged, known(valueOf(name)), name, mayReplace);
      return merged;
    });
  },
});

interface Source {
  readonly names: readonly string[];
  readonly valueOf: (name: string) => Val;
}

/** Returns the variables of this host, or those of each host of the groups. */
function sourcesOf(groups: Val, rt: Runtime): readonly Source[] {
  const own = (name: string): Val => variable(name, noFallback, rt);
  const wanted = groups === null ? [] : isList(groups) ? groups.map(toText) : toText(groups).split(',');
  if (wanted.length === 0) return [{ names: [...rt.env.names()], valueOf: own }];
  const keysOf = (dict: Val): readonly string[] =>
    asItems(rt.call(rt.attribute(dict, 'keys'), [], new Map()), rt).map(toText);
  const isWanted = (host: Val): boolean =>
    ['all', ...asItems(rt.item(host, 'group_names'), rt).map(toText)].some((group) => wanted.includes(group));
  return keysOf(own('hostvars'))
    .map((name) => rt.item(own('hostvars'), name))
    .filter(isWanted)
    .map((host) => ({ names: keysOf(host), valueOf: (name) => rt.item(host, name) }));
}

function matcher(pattern: string, options: Dict, rt: Runtime): (name: string) => boolean {
  const type = oneOf(options.get('pattern_type'), ['regex', 'prefix', 'suffix'], 'The option "pattern_type"');
  if (type !== 'regex') return (name) => (type === 'prefix' ? name.startsWith(pattern) : name.endsWith(pattern));
  const regex = patternOf(pattern, rt);
  return (name) => regex.search(name) !== undefined;
}

function joined(before: Val, value: Val, name: string, mayReplace: boolean): Val {
  if (!isList(value) && !isDict(value))
    return fail('lookup', `Cannot merge "${name}": it is neither a list nor a dict`);
  if (before === null) return value;
  if (isList(before) && isList(value)) return [...before, ...value];
  if (!isDict(before) || !isDict(value)) return fail('lookup', `Cannot merge "${name}" with a value of another type`);
  const merged = new Map(before);
  for (const [key, given] of value) {
    const [item, found] = [known(given), dictGet(before, key)];
    const old = found === undefined ? undefined : known(found);
    const path = `${name}.${toText(key)}`;
    if (old !== undefined && (isDict(item) || isList(item)))
      merged.set(keyIn(before, key), joined(old, item, path, mayReplace));
    else if (old === undefined || mayReplace || equal(old, item)) merged.set(key, item);
    else return fail('lookup', `"${path}" would replace another value`, 'Allow it with override="ignore"');
  }
  return merged;
}
