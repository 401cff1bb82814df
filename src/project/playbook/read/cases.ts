import { z } from 'zod';
import { createCache, perObject } from '../../../core/memo.ts';
import type { Json } from '../../../core/value.ts';
import type { Parameterized } from '../../../modules/contract/arguments.ts';

/** A placeholder for a string that is known only at run time. */
export const unknownText = 'hlb-not-known-yet';

/**
 * Placeholders for values that are known only at run time. The first group whose values are all valid for the parameter
 * is used.
 */
const stands: readonly (readonly Json[])[] = [[unknownText], [true, false], [1], ['0644'], [[]], [{}]];

/** The maximum number of combinations to check. */
const manyCases = 64;

/**
 * One argument: its value, or the fact that it is known only at run time. Such an argument may also be omitted
 * (`default(omit)`).
 */
export type Possible = { readonly value: Json } | { readonly mayBeOmitted: boolean };

/**
 * Returns the possible combinations of a module's arguments, to check rules that involve several parameters. Returns an
 * empty list if there are too many, or if no placeholder is valid for a value.
 */
export function possibleCases(
  module: Parameterized,
  args: ReadonlyMap<string, Possible>,
): readonly Readonly<Record<string, Json>>[] {
  let cases: Record<string, Json>[] = [{}];
  for (const [name, argument] of args) {
    const schema: z.core.$ZodType | undefined = module.params.shape[name];
    const values = 'value' in argument ? [argument.value] : standsFor(schema);
    const mayBeOmitted = 'mayBeOmitted' in argument && argument.mayBeOmitted;
    const [only] = values;
    if (only !== undefined && values.length === 1 && !mayBeOmitted) {
      for (const one of cases) one[name] = only;
      continue;
    }
    const given = values.flatMap((value) => cases.map((one) => ({ ...one, [name]: value })));
    cases = mayBeOmitted ? [...given, ...cases] : given;
    if (cases.length > manyCases) return [];
  }
  return cases;
}

type Parsed = z.ZodSafeParseResult<Readonly<Record<string, unknown>>>;

const cacheOf = perObject(() => createCache<Parsed>(manyParsed));
const manyParsed = 10_000;

/** Parses arguments with the schema of a module. Many tasks give the same ones, as far as they are known before a run. */
export function parseArguments({ params }: Parameterized, args: Readonly<Record<string, Json>>): Parsed {
  const key = JSON.stringify(args);
  // Do not cache: in JSON, `null` may also stand for a number such as infinity.
  if (key.includes('null')) return params.safeParse(args);
  return cacheOf(params)(key, () => params.safeParse(args));
}

const known = new WeakMap<z.core.$ZodType, readonly Json[]>();

function standsFor(schema: z.core.$ZodType | undefined): readonly Json[] {
  if (schema === undefined) return [unknownText];
  const isValid = (value: Json): boolean => z.safeParse(schema, value).success;
  const values = known.get(schema) ?? wordsOf(schema) ?? stands.find((group) => group.every(isValid)) ?? [];
  known.set(schema, values);
  return values;
}

/** Returns the words that an enum parameter accepts. A computed value can be any of them. */
function wordsOf(schema: z.core.$ZodType): readonly string[] | undefined {
  if (schema instanceof z.ZodEnum) return schema.options.filter((word) => typeof word === 'string');
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable || schema instanceof z.ZodDefault) {
    return wordsOf(schema.def.innerType);
  }
  return schema instanceof z.ZodPipe ? wordsOf(schema.def.in) : undefined;
}
