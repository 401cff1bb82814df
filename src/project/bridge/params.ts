import { z } from 'zod';
import { type Data, fromData, isDataList, isDataObject } from '../../core/value.ts';
import { bool, json } from '../../modules/contract/params.ts';
import { str } from '../../language/python/repr.ts';
import type { Option, Options } from './docs.ts';
import type { Declared } from './source.ts';

/** The arguments of a task. They reach the module as they were given, and the module converts them. */
export type Arguments = Readonly<Record<string, Data | undefined>>;

/** What the code of a module says about its parameters. */
export interface Code {
  readonly declared: ReadonlyMap<string, Declared>;
  /** True if no tool has compared the documentation with the code, as for a `library/`. The code is then right. */
  readonly mayDiffer: boolean;
}

/** Returns the schema of a module's parameters. Without documentation it accepts any. */
export function paramsOf(options: Options, code: Code): z.ZodObject & z.ZodType<Arguments> {
  const isOpen = Object.keys(options).length === 0;
  const documented = new Set(Object.entries(options).flatMap(([name, { aliases = [] }]) => [name, ...aliases]));
  const declared = code.mayDiffer ? [...code.declared].flatMap(([name, { aliases }]) => [name, ...aliases]) : [];
  const further = (isOpen ? [] : declared).filter((name) => !documented.has(name));
  const all: Options = { ...Object.fromEntries(further.map((name) => [name, {}])), ...options };
  const shape = Object.fromEntries(Object.entries(all).map(([name, option]) => [name, fieldOf(name, option, code)]));
  return isOpen ? z.object(shape).catchall(json()) : z.strictObject(shape);
}

function fieldOf(name: string, option: Option, code: Code): z.ZodType<Data | undefined> {
  const own = code.mayDiffer ? code.declared.get(name) : undefined;
  const checked = own === undefined || own.hasChoices ? option : { ...option, choices: undefined };
  const field = json().superRefine((value, context) => {
    for (const problem of problemsOf(value, checked, code.mayDiffer)) context.addIssue({ code: 'custom', ...problem });
  });
  const isRequired = option.required === true && option.default === undefined && own?.isRequired !== false;
  const aliases = option.aliases?.filter((alias) => alias !== name) ?? [];
  return (isRequired ? field : field.optional()).meta({ aliases });
}

/**
 * Returns the single values below the parameters with these names. A mapping that the documentation does not describe as
 * further parameters, such as a manifest, may have any keys, so it is not searched.
 */
export function secretsIn(value: Data, names: ReadonlySet<string>, options: Options | undefined): readonly Data[] {
  if (isDataList(value)) return value.flatMap((item) => secretsIn(item, names, options));
  if (!isDataObject(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const [name = key, option] = optionOf(options ?? {}, key) ?? [];
    if (names.has(key) || names.has(name)) return leavesOf(item);
    return option === undefined || option.suboptions !== undefined ? secretsIn(item, names, option?.suboptions) : [];
  });
}

function leavesOf(value: Data): readonly Data[] {
  return isDataList(value) || isDataObject(value) ? Object.values<Data>(value).flatMap(leavesOf) : [value];
}

function optionOf(options: Options, key: string): readonly [string, Option] | undefined {
  return Object.entries(options).find(([name, { aliases }]) => name === key || aliases?.includes(key));
}

interface Problem {
  readonly message: string;
  readonly path: (string | number)[];
}

/** Finds only what the module would certainly refuse. No message has the value, which may be a secret. */
function problemsOf(value: Data, option: Option, mayDiffer: boolean): readonly Problem[] {
  const { type, choices, suboptions } = option;
  const expected = (what: string): readonly Problem[] => [{ message: `Expected ${what}`, path: [] }];
  const below = (key: string | number, problems: readonly Problem[]): readonly Problem[] =>
    problems.map(({ message, path }) => ({ message, path: [key, ...path] }));
  if (value === null) return [];
  if (type === 'list') {
    // The module splits a string at its commas.
    const items = isDataList(value) ? value : [];
    return items.flatMap((item, index) => below(index, problemsOf(item, { choices, suboptions }, mayDiffer)));
  }
  if (type === 'bool') return bool().safeParse(value).success ? [] : expected('true or false');
  if (type === 'int' || type === 'float') {
    const isNumber = typeof value === 'boolean' || !Number.isNaN(Number(str(fromData(value)).replaceAll('_', '')));
    if (!isNumber) return expected(type === 'int' ? 'an integer' : 'a number');
  }
  if (type === 'dict' && isDataList(value)) return expected('a mapping');
  const words = (Array.isArray(choices) ? choices : Object.keys(choices ?? {})).map(String);
  if (words.length > 0 && !isChoice(value, words))
    return expected(`one of ${words.map((one) => `"${one}"`).join(', ')}`);
  if (suboptions === undefined || mayDiffer || !isDataObject(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const inner = optionOf(suboptions, key);
    const unknown = expected(`only the keys ${Object.keys(suboptions).join(', ')}`);
    return below(key, inner === undefined ? unknown : problemsOf(item, inner[1], mayDiffer));
  });
}

/** YAML reads the choices `yes` and `no` as booleans, in the documentation as in a task. */
function isChoice(value: Data, words: readonly string[]): boolean {
  if (words.includes(str(fromData(value)))) return true;
  const truth = bool().safeParse(value).data;
  return truth !== undefined && words.some((word) => bool().safeParse(word).data === truth);
}
