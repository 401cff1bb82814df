import { isMapping, type Value } from '../../../core/value.ts';
import { fail } from '../error.ts';
import { compareNumbers } from '../numbers.ts';
import { callFunction } from './functions.ts';
import { type Token, tokensOf } from './tokens.ts';
import { isArray, isFalse, isNumeric, same } from './values.ts';

/** A part of an expression. It gives null where nothing matches. */
export type Part = (value: Value) => Value;

interface Node {
  readonly run: Part;
  /** The name of a field, which `(` after it turns into a function. */
  readonly field?: string;
  /** True for `&expression`, which only functions take. */
  readonly isReference?: boolean;
}

/** How strongly an operator binds what is before it. */
const powers: Readonly<Record<string, number>> = {
  '|': 1,
  '||': 2,
  '&&': 3,
  '==': 5,
  '!=': 5,
  '<': 5,
  '<=': 5,
  '>': 5,
  '>=': 5,
  '[]': 9,
  '*': 20,
  '[?': 21,
  '.': 40,
  '!': 45,
  '{': 50,
  '[': 55,
  '(': 60,
};
/** Operators that bind less end a projection. */
const projectionEnd = 10;

/**
 * Searches a value with a JMESPath expression, as the Python library `jmespath` does for the filter `json_query`. Integers and
 * floats stay what they are.
 * https://jmespath.org/specification.html
 */
export function searchJmespath(text: string, value: Value): Value {
  return parse(text)(value);
}

function parse(text: string): Part {
  const tokens = tokensOf(text);
  let at = 0;
  const end: Token = { type: 'end', value: null, at: text.length };
  const look = (further = 0): Token => tokens[at + further] ?? end;
  const next = (): Token => tokens[at++] ?? end;
  const power = (): number => powers[look().type] ?? 0;
  const wrong = ({ type, at: place }: Token): never =>
    fail('value', `JMESPath: ${type === 'end' ? 'the end' : `"${type}"`} is not expected at ${place + 1} of "${text}"`);
  const take = (...types: readonly string[]): Token => (types.includes(look().type) ? next() : wrong(look()));

  const expression = (least: number): Node => {
    let left = first(next());
    while (least < power()) left = further(left, next());
    return left;
  };

  /** Reads what follows a projection, which applies to each of its items. */
  const rest = (binding: number): Part => {
    if (power() < projectionEnd) return (item) => item;
    if (look().type === '[' || look().type === '[?') return expression(binding).run;
    take('.');
    return afterDot(binding);
  };

  const afterDot = (binding: number): Part => {
    const { type } = look();
    if (type === 'name' || type === 'quoted' || type === '*') return expression(binding).run;
    return next().type === '[' ? list() : type === '{' ? hash() : wrong(look(-1));
  };

  const list = (): Part => {
    const parts = [expression(0).run];
    while (take(',', ']').type === ',') parts.push(expression(0).run);
    return (value) => (value === null ? null : parts.map((part) => part(value)));
  };

  const hash = (): Part => {
    const parts: (readonly [Value, Part])[] = [];
    do {
      const { value: name } = take('name', 'quoted');
      take(':');
      parts.push([name, expression(0).run]);
    } while (take(',', '}').type === ',');
    return (value) => (value === null ? null : new Map(parts.map(([name, part]) => [name, part(value)])));
  };

  /** Reads `0]` or `1:5:2]`. */
  const index = (left: Part): Node => {
    const numbers: (bigint | undefined)[] = [undefined];
    for (let token = take('number', ':', ']'); token.type !== ']'; token = take('number', ':', ']')) {
      if (token.type === ':') numbers.push(undefined);
      else numbers[numbers.length - 1] = typeof token.value === 'bigint' ? token.value : undefined;
    }
    const [from, to, step = 1] = numbers.map((one) => (one === undefined ? undefined : Number(one)));
    if (numbers.length > 1) return { run: projected((value) => sliced(left(value), from, to, step), rest(20)) };
    return {
      run: (value) => {
        const items = left(value);
        return isArray(items) ? (items.at(from ?? 0) ?? null) : null;
      },
    };
  };

  const filter = (left: Part): Node => {
    const condition = expression(0).run;
    take(']');
    const each = look().type === '[]' ? (item: Value) => item : rest(21);
    const chosen: Part = (value) => {
      const items = left(value);
      return isArray(items) ? items.filter((item) => !isFalse(condition(item))) : null;
    };
    return { run: projected(chosen, each) };
  };

  const flat = (left: Part): Node => {
    const items: Part = (value) => {
      const found = left(value);
      return isArray(found) ? found.flatMap((item) => (isArray(item) ? item : [item])) : null;
    };
    return { run: projected(items, rest(9)) };
  };

  const values =
    (left: Part): Part =>
    (value) => {
      const found = left(value);
      return isMapping(found) ? [...found.values()] : null;
    };

  const itself: Part = (value) => value;

  const first = (token: Token): Node => {
    const { type, value: own } = token;
    switch (type) {
      case 'literal':
        return { run: () => own };
      case 'name':
      case 'quoted': {
        const run: Part = (value) => (isMapping(value) ? (value.get(own) ?? null) : null);
        return type === 'name' && typeof own === 'string' ? { run, field: own } : { run };
      }
      case '@':
        return { run: itself };
      case '*':
        return { run: projected(values(itself), look().type === ']' ? itself : rest(20)) };
      case '[?':
        return filter(itself);
      case '[]':
        return flat(itself);
      case '{':
        return { run: hash() };
      case '(': {
        const { run } = expression(0);
        take(')');
        return { run };
      }
      case '!': {
        const { run } = expression(45);
        return { run: (value) => isFalse(run(value)) };
      }
      case '&':
        return { run: expression(0).run, isReference: true };
      case '[':
        if (look().type === 'number' || look().type === ':') return index(itself);
        if (look().type !== '*' || look(1).type !== ']') return { run: list() };
        at += 2;
        return { run: projected(itself, rest(20)) };
      default:
        return wrong(token);
    }
  };

  const further = (before: Node, token: Token): Node => {
    const { run: left, field } = before;
    const { type } = token;
    switch (type) {
      case '.': {
        if (look().type !== '*') {
          const right = afterDot(40);
          return { run: (value) => right(left(value)) };
        }
        next();
        return { run: projected(values(left), rest(40)) };
      }
      case '|': {
        const right = expression(1).run;
        return { run: (value) => right(left(value)) };
      }
      case '||': {
        const right = expression(2).run;
        return {
          run: (value) => {
            const found = left(value);
            return isFalse(found) ? right(value) : found;
          },
        };
      }
      case '&&': {
        const right = expression(3).run;
        return {
          run: (value) => {
            const found = left(value);
            return isFalse(found) ? found : right(value);
          },
        };
      }
      case '(': {
        if (field === undefined) return wrong(token);
        const args: Node[] = [];
        while (look().type !== ')') {
          args.push(expression(0));
          if (look().type === ',') next();
        }
        next();
        return {
          run: (value) =>
            callFunction(
              field,
              args.map(({ run, isReference }) => (isReference === true ? run : run(value))),
            ),
        };
      }
      case '[?':
        return filter(left);
      case '[]':
        return flat(left);
      case '[':
        if (look().type === 'number' || look().type === ':') return index(left);
        take('*');
        take(']');
        return { run: projected(left, rest(20)) };
      default: {
        const right = expression(5).run;
        return { run: (value) => compared(type, left(value), right(value)) };
      }
    }
  };

  const { run } = expression(0);
  if (look().type !== 'end') wrong(look());
  return run;
}

/** Applies a part to each item, and leaves out those for which it gives nothing. */
function projected(items: Part, each: Part): Part {
  return (value) => {
    const found = items(value);
    return isArray(found) ? found.map(each).filter((item) => item !== null) : null;
  };
}

function compared(operator: string, a: Value, b: Value): Value {
  if (operator === '==') return same(a, b);
  if (operator === '!=') return !same(a, b);
  const order =
    isNumeric(a) && isNumeric(b)
      ? compareNumbers(a, b)
      : typeof a === 'string' && typeof b === 'string'
        ? Number(a > b) - Number(a < b)
        : undefined;
  if (order === undefined) return null;
  if (operator === '<') return order < 0;
  if (operator === '<=') return order <= 0;
  return operator === '>' ? order > 0 : order >= 0;
}

/** Returns a slice as Python does. */
function sliced(items: Value, from: number | undefined, to: number | undefined, step: number): Value {
  if (!isArray(items)) return null;
  if (step === 0) fail('value', 'JMESPath: the step of a slice cannot be 0');
  const { length } = items;
  const bound = (at: number): number =>
    Math.min(Math.max(at < 0 ? at + length : at, step < 0 ? -1 : 0), step < 0 ? length - 1 : length);
  const start = from === undefined ? (step < 0 ? length - 1 : 0) : bound(from);
  const stop = to === undefined ? (step < 0 ? -1 : length) : bound(to);
  const taken: Value[] = [];
  for (let at = start; step < 0 ? at > stop : at < stop; at += step) taken.push(items[at] ?? null);
  return taken;
}
