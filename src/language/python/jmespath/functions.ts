import { isMapping, type Value } from '../../../core/value.ts';
import { characters, compareText } from '../characters.ts';
import { fail } from '../error.ts';
import { dumpJson } from '../json.ts';
import { compareNumbers, toFloat } from '../numbers.ts';
import { isArray, isNumeric, same, typeOf } from './values.ts';

type Reference = (value: Value) => Value;
type Argument = Value | Reference;

interface Definition {
  /**
   * The allowed types of each argument, separated by `|`; `array-number` is an array of numbers. With `...`, the last one
   * stands for all further arguments.
   */
  readonly takes: readonly string[];
  readonly run: (args: readonly Value[], by: Reference) => Value;
}

const itself: Reference = (value) => value;

/** Sorts numbers or texts, but not both together. */
function ordered(items: readonly Value[], by: Reference): readonly Value[] {
  const keyed = items.map((item) => ({ item, key: by(item) }));
  return keyed.toSorted((a, b) => compareKeys(a.key, b.key)).map(({ item }) => item);
}

function compareKeys(a: Value, b: Value): number {
  if (isNumeric(a) && isNumeric(b)) return compareNumbers(a, b);
  if (typeof a === 'string' && typeof b === 'string') return compareText(a, b);
  return fail('type', `JMESPath: cannot sort ${typeOf(a)} and ${typeOf(b)} together`);
}

const listOf = (value: Value | undefined): readonly Value[] => (value !== undefined && isArray(value) ? value : []);
const textOf = (value: Value | undefined): string => (typeof value === 'string' ? value : '');
const numberOf = (value: Value | undefined): bigint | number => (value !== undefined && isNumeric(value) ? value : 0n);

const sum = (items: readonly Value[]): bigint | number =>
  items.reduce<bigint | number>((total, item) => {
    const one = numberOf(item);
    return typeof total === 'bigint' && typeof one === 'bigint' ? total + one : toFloat(total) + toFloat(one);
  }, 0n);

const rounded =
  (round: (value: number) => number) =>
  ([value]: readonly Value[]): Value =>
    typeof value === 'number' ? BigInt(round(value)) : numberOf(value);

/** Reads a number as Python does: `1` is an integer, `1.0` a float. */
function toNumber(value: Value): Value {
  if (isNumeric(value)) return value;
  if (typeof value !== 'string') return null;
  const text = value.trim();
  if (/^[+-]?\d+$/.test(text)) return BigInt(text.replace(/^\+/, ''));
  return text !== '' && /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : null;
}

const functions: Readonly<Record<string, Definition>> = {
  abs: { takes: ['number'], run: ([value]) => (numberOf(value) < 0 ? -numberOf(value) : numberOf(value)) },
  avg: {
    takes: ['array-number'],
    run: ([items]) => (listOf(items).length === 0 ? null : toFloat(sum(listOf(items))) / listOf(items).length),
  },
  ceil: { takes: ['number'], run: rounded(Math.ceil) },
  contains: {
    takes: ['array|string', 'any'],
    run: ([where = null, what = null]) =>
      isArray(where)
        ? where.some((item) => same(item, what))
        : typeof what === 'string' && textOf(where).includes(what),
  },
  ends_with: { takes: ['string', 'string'], run: ([text, end]) => textOf(text).endsWith(textOf(end)) },
  floor: { takes: ['number'], run: rounded(Math.floor) },
  join: { takes: ['string', 'array-string'], run: ([glue, items]) => listOf(items).map(textOf).join(textOf(glue)) },
  keys: { takes: ['object'], run: ([of = null]) => (isMapping(of) ? [...of.keys()] : null) },
  length: {
    takes: ['array|object|string'],
    run: ([of = null]) => BigInt(isMapping(of) ? of.size : isArray(of) ? of.length : characters(textOf(of)).length),
  },
  map: { takes: ['reference', 'array'], run: ([, items], by) => listOf(items).map(by) },
  max: { takes: ['array'], run: ([items]) => ordered(listOf(items), itself).at(-1) ?? null },
  max_by: {
    takes: ['array', 'reference'],
    run: ([items], by) => ordered(listOf(items).toReversed(), by).at(-1) ?? null,
  },
  merge: {
    takes: ['object', '...object'],
    run: (all) => new Map(all.flatMap((one) => (isMapping(one) ? [...one] : []))),
  },
  min: { takes: ['array'], run: ([items]) => ordered(listOf(items), itself)[0] ?? null },
  min_by: { takes: ['array', 'reference'], run: ([items], by) => ordered(listOf(items), by)[0] ?? null },
  not_null: { takes: ['any', '...any'], run: (all) => all.find((one) => one !== null) ?? null },
  reverse: {
    takes: ['array|string'],
    run: ([of = null]) => (isArray(of) ? of.toReversed() : characters(textOf(of)).toReversed().join('')),
  },
  sort: { takes: ['array'], run: ([items]) => ordered(listOf(items), itself) },
  sort_by: { takes: ['array', 'reference'], run: ([items], by) => ordered(listOf(items), by) },
  starts_with: { takes: ['string', 'string'], run: ([text, start]) => textOf(text).startsWith(textOf(start)) },
  sum: { takes: ['array-number'], run: ([items]) => sum(listOf(items)) },
  to_array: { takes: ['any'], run: ([value = null]) => (isArray(value) ? value : [value]) },
  to_number: { takes: ['any'], run: ([value = null]) => toNumber(value) },
  to_string: {
    takes: ['any'],
    run: ([value = null]) =>
      typeof value === 'string' ? value : dumpJson(value, { itemSeparator: ',', keySeparator: ':' }),
  },
  type: { takes: ['any'], run: ([value = null]) => typeOf(value) },
  values: { takes: ['object'], run: ([of = null]) => (isMapping(of) ? [...of.values()] : null) },
};

function isArrayOf(arg: Argument, wanted: string): boolean {
  const [, type] = wanted.split('array-');
  return type !== undefined && typeof arg !== 'function' && isArray(arg) && arg.every((item) => typeOf(item) === type);
}

/** Calls a function of JMESPath. Arguments that are functions stand for `&expression`. */
export function callFunction(name: string, args: readonly Argument[]): Value {
  const definition = Object.hasOwn(functions, name) ? functions[name] : undefined;
  if (definition === undefined) return fail('value', `JMESPath: there is no function "${name}()"`);
  const { takes, run } = definition;
  const last = takes.at(-1) ?? '';
  const isOpen = last.startsWith('...');
  const least = isOpen ? takes.length - 1 : takes.length;
  if (args.length < least || (!isOpen && args.length > least))
    return fail('value', `JMESPath: ${name}() takes ${least} argument${least === 1 ? '' : 's'}, found ${args.length}`);
  let by = itself;
  const values = args.map((arg, index): Value => {
    const wanted = (takes[index] ?? last).replace('...', '').split('|');
    const found = typeof arg === 'function' ? 'reference' : typeOf(arg);
    const isAllowed = wanted.some(
      (one) => one === found || (one === 'any' && found !== 'reference') || isArrayOf(arg, one),
    );
    if (!isAllowed) return fail('type', `JMESPath: ${name}() expects ${wanted.join(' or ')}, found ${found}`);
    if (typeof arg !== 'function') return arg;
    by = arg;
    return null;
  });
  return run(values, by);
}
