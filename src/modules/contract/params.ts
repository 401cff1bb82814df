import { z } from 'zod';
import { jsonOf } from '../../core/json-of.ts';
import { once, perKey } from '../../core/memo.ts';
import { type Data, Exact, fromData, isList, isMapping, toData } from '../../core/value.ts';
import { compileRegex, problemText } from '../../language/python/regex.ts';
import { str } from '../../language/python/repr.ts';
import { type ModeSpec, modeProblem, parseMode } from './mode.ts';

/**
 * The kinds of parameters, and the spellings that each accepts. A template with surrounding text always renders to a
 * string, so every kind also accepts its value as a string, as Ansible does.
 */

/** The metadata of a kind. params-schema.ts derives the accepted spellings from it. */
export type Kind =
  | { readonly kind: 'text' | 'path' | 'bool' | 'float' | 'json' | 'mode' | 'expression' }
  | { readonly kind: 'int'; readonly min: number | undefined; readonly max: number | undefined }
  | { readonly kind: 'list' | 'list-or-one' | 'dict'; readonly item: z.ZodType };

function kind<S extends z.ZodType>(schema: S, meta: Kind): S {
  return schema.meta({ ...meta });
}

/** The metadata of a field besides its schema. */
export interface FieldMeta {
  /** Other names that Ansible accepts for the field; `canonicalArguments` renames them. */
  readonly aliases?: readonly string[];
  /** Registers the values with the redactor; with `{ vtype: 'password' }`, only if that argument has this value. */
  readonly secret?: true | Readonly<Record<string, string>>;
  /** Marks strings as bare expressions: the engine evaluates them and passes `{ expression, value, defined }`. */
  readonly expression?: boolean;
  /** The variable that a task uses if it leaves the parameter out. */
  readonly variable?: string;
  /** A parameter that turns `variable` off if the task gives it, so that the task works without that variable. */
  readonly unless?: string;
}

const missing = 'Required';

function expected(what: string): (issue: { readonly input?: unknown }) => string {
  return (issue) => (issue.input === undefined ? missing : `Expected ${what}`);
}

/** Accepts any value unchanged. `z.unknown()` comes first because JSON Schema cannot express a custom type. */
const data = perKey((what: string) => z.unknown().pipe(z.custom<Data>(isData, { error: expected(what) })));

/** Accepts values that plain JavaScript cannot represent. */
const exact = once(() => z.unknown().pipe(z.instanceof(Exact)));

/** Checks that a playbook can hold the value; `undefined` and functions, for example, are rejected. */
function isData(value: unknown): value is Data {
  if (value === undefined || typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint')
    return false;
  if (value === null || typeof value !== 'object' || value instanceof Exact) return true;
  return (Array.isArray(value) ? value : Object.values(value)).every(isData);
}

function isScalar(value: Data): boolean {
  const held = fromData(value);
  return held !== null && !isMapping(held) && !isList(held);
}

/** Accepts a number or a string; `2.0` counts as 2. */
const numeric = perKey((what: string) => {
  const float = exact()
    .transform((one) => one.toJSON())
    .pipe(z.number());
  return z.union([z.number(), z.string(), float], { error: expected(what) });
});

/** A string. Other values are converted as Python's `str` does. */
export const text = once(() => {
  const schema = data('text')
    .refine((value) => value !== null, { error: expected('text') })
    .transform((value) => str(fromData(value)));
  return kind(schema, { kind: 'text' });
});

/** A string, where a list or mapping would have another meaning and is rejected. */
export const singleText = once(() => {
  const schema = data('text')
    .refine(isScalar, { error: expected('text') })
    .transform((value) => str(fromData(value)));
  return kind(schema, { kind: 'text' });
});

/** A string with at least one character that is not white space. */
export function filledText(what = 'text that is not empty') {
  return text().refine((value) => value.trim() !== '', { error: `Expected ${what}` });
}

/**
 * A regular expression of Python's `re`, as a string. Syntax errors are reported before the run; `regexOf` compiles it.
 */
export function pattern() {
  return text().superRefine((value, context) => {
    const regex = compileRegex(value);
    if (!regex.ok)
      context.addIssue({ code: 'custom', message: `Expected a regular expression: ${problemText(regex.error)}` });
  });
}

/** A path on the host. A leading `~` or `~user` refers to a home directory on the host. */
export const path = once(() => {
  const schema = z
    .string({ error: expected('a path') })
    .refine((value) => value !== '', { error: 'Expected a path, found empty text' })
    .refine((value) => !value.includes('\0'), { error: 'A path cannot hold a NUL character' })
    .transform((value) => value.replace(/^\$(?:HOME|\{HOME\})(?=\/|$)/, '~'))
    .refine((value) => !environment.test(value), {
      error: (issue) =>
        `hlb does not replace ${environment.exec(String(issue.input))?.[1] ?? ''} in a path; write {{ ansible_facts.env.NAME }}, or ~ for the home directory`,
    });
  return kind(schema, { kind: 'path' });
});

/** Matches a variable of the host's environment that is a whole part of a path. Ansible would replace it. */
const environment = /(?:^|\/)(\$(?:[A-Z_][A-Z0-9_]*|\{[A-Z_][A-Z0-9_]*\}))(?=\/|$)/;

const truths: Readonly<Record<string, boolean>> = {
  yes: true,
  no: false,
  on: true,
  off: false,
  true: true,
  false: false,
  t: true,
  f: false,
  y: true,
  n: false,
  '1': true,
  '0': false,
};

/** A boolean, or one of the strings and numbers that Ansible accepts as a boolean. */
export const bool = once(() => {
  const schema = z
    .union([z.boolean(), numeric('true or false')], { error: expected('true or false') })
    .transform((value, context) => {
      if (typeof value === 'boolean') return value;
      const found = truths[String(value).trim().toLowerCase()];
      if (found !== undefined) return found;
      context.addIssue({ code: 'custom', message: `Expected true or false, found "${value}"` });
      return z.NEVER;
    });
  return kind(schema, { kind: 'bool' });
});

function numberOf(what: string, pattern: RegExp) {
  return numeric(what).transform((value, context) => {
    const written = String(value).trim();
    if (pattern.test(written)) return Number(written);
    context.addIssue({ code: 'custom', message: `Expected ${what}, found "${value}"` });
    return z.NEVER;
  });
}

/** An integer, or its decimal string. */
export function int(range: { readonly min?: number; readonly max?: number } = {}) {
  const { min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER } = range;
  const what =
    range.min === undefined
      ? 'an integer'
      : range.max === undefined
        ? `an integer of at least ${min}`
        : `an integer from ${min} to ${max}`;
  const schema = numberOf(what, /^[+-]?\d+$/).refine((value) => value >= min && value <= max, {
    error: `Expected ${what}`,
  });
  return kind(schema, { kind: 'int', min: range.min, max: range.max });
}

/** A number, or its decimal string. */
export function float() {
  return kind(numberOf('a number', /^[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?$/), { kind: 'float' });
}

/** One of the given words. */
export function choice<const Words extends readonly [string, ...string[]]>(words: Words) {
  return z.enum(words, {
    error: (issue) =>
      issue.input === undefined ? missing : `Expected one of ${words.map((word) => `"${word}"`).join(', ')}`,
  });
}

/** A list. A string is split at commas; any other single value becomes a list of one. */
export function list<Item extends z.ZodType>(item: Item) {
  const schema = z
    .union([z.array(z.unknown()), data('a list').refine(isScalar)], { error: expected('a list') })
    .transform((value): unknown[] => {
      if (Array.isArray(value)) return value;
      if (typeof value !== 'string') return [value];
      return value === '' ? [] : value.split(',').map((part) => part.trim());
    })
    .pipe(z.array(item));
  return kind(schema, { kind: 'list', item });
}

/** A list. A single value becomes a list of one; a string is not split at commas. */
export function listOrOne<Item extends z.ZodType>(item: Item) {
  const schema = z
    .unknown()
    .transform((value): unknown[] => (Array.isArray(value) ? value : [value]))
    .pipe(z.array(item));
  return kind(schema, { kind: 'list-or-one', item });
}

/** Any value. */
export const json = once(() => kind(data('a value'), { kind: 'json' }));

/** A mapping from names to values of one kind. Strings are parsed as JSON or as `a=b, c=d`. */
export function dict<Item extends z.ZodType>(item: Item) {
  const schema = z
    .union([z.string(), exact(), z.record(z.string(), z.unknown())], { error: expected('a mapping') })
    .transform((value, context): Record<string, unknown> => {
      if (value instanceof Exact) {
        if (isMapping(value.value))
          return Object.fromEntries([...value.value].map(([key, one]) => [str(key), toData(one)]));
        context.addIssue({ code: 'custom', message: 'Expected a mapping' });
        return z.NEVER;
      }
      if (typeof value !== 'string') return value;
      const read = mappingFromText(value);
      if (read !== undefined) return read;
      context.addIssue({
        code: 'custom',
        message: 'Expected a mapping, found text that is neither JSON nor "name=value"',
      });
      return z.NEVER;
    })
    .pipe(z.record(z.string(), item));
  return kind(schema, { kind: 'dict', item });
}

function mappingFromText(written: string): Record<string, unknown> | undefined {
  if (written.trim() === '') return {};
  const parsed = z.record(z.string(), z.unknown()).safeParse(jsonOf(written));
  if (parsed.success) return parsed.data;
  const pairs = written.split(/\s*,\s*/).map((part) => /^([^=]+)=(.*)$/s.exec(part.trim()));
  const entries = pairs.flatMap((pair) => (pair === null ? [] : [[pair[1] ?? '', pair[2] ?? ''] as const]));
  return entries.length === pairs.length ? Object.fromEntries(entries) : undefined;
}

/**
 * Permission bits as an octal string (`"0644"`) or in chmod's symbolic form; with `preserve`, also the word `preserve`.
 */
export function mode(options: { readonly preserve?: boolean } = {}) {
  const schema = numeric('octal text such as "0644"').transform((value, context): ModeSpec => {
    const problem = modeProblem(value, options.preserve ?? false);
    if (problem === undefined) return parseMode(value);
    context.addIssue({ code: 'custom', message: problem });
    return z.NEVER;
  });
  return kind(schema, { kind: 'mode' });
}

/** A mode that many playbooks give as `true`, taking it for a switch. That leaves the bits as they would be without it. */
export function modeOrSwitch() {
  const schema = z.preprocess((value) => (typeof value === 'boolean' ? 'u+' : value), mode({ preserve: true }));
  return kind(schema, { kind: 'mode' });
}

/** The result of a bare expression. Mark the field with `{ expression: true }`. */
export interface Evaluated {
  readonly expression: string;
  readonly value: Data;
  /** False if the expression uses an undefined variable; `value` is then null. */
  readonly defined: boolean;
}

/** A bare expression. It is a string until the engine has evaluated it. */
export function expression() {
  const schema = z
    .union([singleText(), z.strictObject({ expression: z.string(), value: json(), defined: z.boolean() })], {
      error: expected('an expression'),
    })
    .transform(
      (value): Evaluated => (typeof value === 'string' ? { expression: value, value: null, defined: false } : value),
    );
  return kind(schema, { kind: 'expression' });
}

/** A mandatory field. */
export function required<S extends z.ZodType>(schema: S, description: string, meta: FieldMeta = {}): S {
  return schema.meta({ ...schema.meta(), description, ...meta });
}

/** An optional field. Null counts as absent, but as in Ansible it is none of several words. */
export function optional<S extends z.ZodType>(schema: S, description: string, meta: FieldMeta = {}) {
  return (schema instanceof z.ZodEnum ? schema.optional() : schema.nullish())
    .transform((value) => value ?? undefined)
    .meta({ description, ...meta });
}

/**
 * A field with a default, used if the field is absent. Null counts as absent only where the default means as little:
 * Ansible does not take `state: present` for a state that a template computes to be null, and neither does hlb.
 */
export function withDefault<S extends z.ZodType>(
  schema: S,
  value: z.output<S>,
  description: string,
  meta: FieldMeta = {},
) {
  const field = isNothing(value)
    ? schema.nullish().transform((given) => given ?? value)
    : schema.optional().transform((given) => (given === undefined ? value : given));
  return field.meta({ description, default: value, ...meta });
}

function isNothing(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}

/**
 * Marks the problem of a rule that depends on the contents of other parameters. It is reported before a run only if
 * their values are written in the playbook.
 */
export function depends(...names: readonly string[]): { readonly dependsOn: readonly string[] } {
  return { dependsOn: names };
}
