import { z } from 'zod';
import { didYouMean } from '../../../core/suggest.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import type { SettingPath, SettingProblem } from './problem.ts';
import { settings } from './all.ts';

/** Converts the given values to `ClusterSettings` or `HostSettings`. A setting with a problem gets its default. */
export function parseSettings<T>(schema: z.ZodType<T>, given: JsonObject) {
  const parsed = schema.safeParse(given, { reportInput: true, error: expectation });
  if (parsed.success) return { value: parsed.data, problems: [] };
  const problems = parsed.error.issues.flatMap((issue) => problemsOf(issue, given));
  const valid = Object.entries(given).filter(([name]) => !problems.some(({ path }) => path[0] === name));
  return { value: schema.parse(Object.fromEntries(valid)), problems };
}

const typeNames: Readonly<Record<string, string>> = {
  string: 'a text',
  boolean: 'true or false',
  array: 'a list',
  object: 'a mapping',
  record: 'a mapping',
};

/** Names what a type without its own description expects. For an unknown key, these are the fields of the mapping. */
function expectation(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === 'invalid_type') return typeNames[issue.expected];
  if (issue.code === 'invalid_value') return `one of ${issue.values.map((one) => JSON.stringify(one)).join(', ')}`;
  if (issue.code === 'unrecognized_keys' && issue.inst instanceof z.ZodObject)
    return Object.keys(issue.inst.shape).join(' ');
  return undefined;
}

function problemsOf(issue: z.core.$ZodIssue, given: JsonObject): readonly SettingProblem[] {
  const path = asWritten(issue.path, given);
  const code = 'cluster/bad-value';
  const help = settings.get(path[0])?.description.replace(/\.$/, '') ?? '';
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => ({
      code,
      path: [...path, key],
      message: `"${path.join('.')}" has no field "${key}"`,
      help: didYouMean(key, issue.message.split(' ')) ?? help,
    }));
  const near =
    issue.code === 'invalid_value' && typeof issue.input === 'string'
      ? didYouMean(issue.input, issue.values.map(String))
      : undefined;
  const shown = settings.get(path[0])?.secret === true ? 'another value' : JSON.stringify(issue.input);
  const found = issue.input === undefined ? 'nothing' : shown;
  return [
    { code, path, message: `Expected ${issue.message} in "${path.join('.')}", found ${found}`, help: near ?? help },
  ];
}

/** Ends a path where the value was converted to a list, such as a mapping of flags: the operator wrote no index there. */
function asWritten([name, ...keys]: readonly PropertyKey[], given: JsonObject): SettingPath {
  const parts: (string | number)[] = [];
  let value: Json | undefined = given[String(name)];
  for (const key of keys) {
    if (typeof key === 'number' && Array.isArray(value)) value = value[key];
    else if (typeof key === 'string' && isJsonObject(value)) value = value[key];
    else break;
    parts.push(key);
  }
  return [String(name), ...parts];
}
