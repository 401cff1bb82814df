import { limits } from '../../core/limits.ts';
import type { Value } from '../../core/value.ts';
import { type Cursor as TextCursor, match, space, take } from './cursor.ts';
import { pythonString } from './literal-string.ts';

interface Cursor extends TextCursor {
  /** The brackets that are open. */
  depth: number;
}

/** The result for a literal with more levels of brackets than `limits.nesting`. */
export const tooDeep = Symbol('too deep');

/**
 * Parses a text like Python's `ast.literal_eval`, which Ansible uses for values in INI inventories. Returns `undefined`
 * if Python refuses the text; Ansible then keeps it as a string. Tuples and sets become lists, and bytes become
 * strings. Complex numbers are not supported.
 */
export function pythonLiteral(text: string): Value | typeof tooDeep | undefined {
  const cursor: Cursor = { text: text.replace(/^[ \t]+/, ''), at: 0, depth: 0 };
  const value = items(cursor);
  if (cursor.depth > limits.nesting) return tooDeep;
  space(cursor);
  const ended = cursor.at === cursor.text.length || cursor.text[cursor.at] === '#';
  return ended ? value : undefined;
}

/** Reads `1, 2` as a tuple and `1` as a single value. */
function items(cursor: Cursor): Value | undefined {
  const first = expression(cursor);
  if (first === undefined || !take(cursor, ',')) return first;
  const values = [first];
  for (space(cursor); !/^(?:[)#]|$)/.test(cursor.text.slice(cursor.at)); space(cursor)) {
    const value = expression(cursor);
    if (value === undefined) return undefined;
    values.push(value);
    if (!take(cursor, ',')) break;
  }
  return values;
}

function expression(cursor: Cursor): Value | undefined {
  space(cursor);
  switch (cursor.text[cursor.at] ?? '') {
    case '[':
      return nested(cursor, list);
    case '(':
      return nested(cursor, parenthesized);
    case '{':
      return nested(cursor, braces);
    case '-':
    case '+':
      return signed(cursor);
    default:
      return pythonString(cursor) ?? number(cursor) ?? word(cursor);
  }
}

/** Reads a value in brackets. After a failure the depth stays as it is, since nothing more is read. */
function nested(cursor: Cursor, read: (cursor: Cursor) => Value | undefined): Value | undefined {
  cursor.depth += 1;
  const value = cursor.depth > limits.nesting ? undefined : read(cursor);
  if (value !== undefined) cursor.depth -= 1;
  return value;
}

function list(cursor: Cursor): Value | undefined {
  take(cursor, '[');
  const values: Value[] = [];
  while (!take(cursor, ']')) {
    const value = expression(cursor);
    if (value === undefined) return undefined;
    values.push(value);
    if (!take(cursor, ',')) return take(cursor, ']') ? values : undefined;
  }
  return values;
}

function parenthesized(cursor: Cursor): Value | undefined {
  take(cursor, '(');
  if (take(cursor, ')')) return [];
  const value = items(cursor);
  return take(cursor, ')') ? value : undefined;
}

/** Reads a dict if a colon follows the first item, otherwise a set. */
function braces(cursor: Cursor): Value | undefined {
  take(cursor, '{');
  if (take(cursor, '}')) return new Map();
  const first = expression(cursor);
  if (first === undefined) return undefined;
  return take(cursor, ':') ? dict(cursor, first) : set(cursor, first);
}

function dict(cursor: Cursor, firstKey: Value): Value | undefined {
  const entries = new Map<Value, Value>();
  for (let key: Value | undefined = firstKey; key !== undefined; ) {
    const value = expression(cursor);
    if (value === undefined) return undefined;
    entries.set(key, value);
    if (!take(cursor, ',')) return take(cursor, '}') ? entries : undefined;
    if (take(cursor, '}')) return entries;
    key = expression(cursor);
    if (!take(cursor, ':')) return undefined;
  }
  return undefined;
}

function set(cursor: Cursor, first: Value): Value | undefined {
  const values = new Set([first]);
  while (take(cursor, ',')) {
    if (take(cursor, '}')) return [...values];
    const value = expression(cursor);
    if (value === undefined) return undefined;
    values.add(value);
  }
  return take(cursor, '}') ? [...values] : undefined;
}

function signed(cursor: Cursor): Value | undefined {
  const negative = cursor.text[cursor.at] === '-';
  cursor.at += 1;
  space(cursor);
  const value = number(cursor);
  return negative && value !== undefined ? -value : value;
}

const digits = '[0-9](?:_?[0-9])*';
const exponent = `[eE][-+]?${digits}`;
const floats = new RegExp(
  `(?:${digits})?\\.${digits}(?:${exponent})?|${digits}\\.(?:${exponent})?|${digits}${exponent}`,
  'y',
);
const integers = /0[xX](?:_?[0-9a-fA-F])+|0[oO](?:_?[0-7])+|0[bB](?:_?[01])+|[1-9](?:_?[0-9])*|0(?:_?0)*/y;

/** Reads a number. `12ab`, `1j` and `012` are refused. */
function number(cursor: Cursor): bigint | number | undefined {
  const float = match(cursor, floats);
  const text = float ?? match(cursor, integers);
  if (text === undefined || /[\w.]/.test(cursor.text[cursor.at] ?? '')) return undefined;
  const plain = text.replaceAll('_', '');
  return float === undefined ? BigInt(plain) : Number(plain);
}

function word(cursor: Cursor): Value | undefined {
  switch (match(cursor, /[A-Za-z_]\w*/y) ?? '') {
    case 'None':
      return null;
    case 'True':
      return true;
    case 'False':
      return false;
    default:
      return undefined;
  }
}
