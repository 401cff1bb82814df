import { z } from 'zod';
import type { Location } from '../../../../core/source.ts';
import { didYouMean } from '../../../../core/suggest.ts';
import { fromData, type Json } from '../../../../core/value.ts';
import type { Parameterized } from '../../../../modules/contract/arguments.ts';
import { str } from '../../../../language/python/repr.ts';
import type { YamlNode } from '../../../../language/yaml/node.ts';
import type { Loading } from '../../loading.ts';
import { parseArguments, type Possible, possibleCases } from '../cases.ts';
import { scalarText } from '../values.ts';
import type { Schema } from './argument-node.ts';

/** One argument of a task. */
export interface Field {
  readonly name: string;
  /** Absent if the module accepts any name. */
  readonly schema: Schema | undefined;
  /** Absent if a part of the value is computed. */
  readonly literal: Json | undefined;
  readonly node: YamlNode;
  readonly key: Location;
}

/** Returns true if a module accepts parameters with any name, as set_fact does. */
export function isOpen(module: Parameterized): boolean {
  const { catchall } = module.params.def;
  return catchall !== undefined && !(catchall instanceof z.ZodNever);
}

/** Checks one literal argument against its schema. Returns true if there is a problem. */
export function fieldProblems(loading: Loading, field: Field, action: string): boolean {
  if (field.schema === undefined || field.literal === undefined) return false;
  const read = z.safeParse(field.schema, field.literal);
  if (read.success) {
    warnOfStructure(loading, field, read.data, action);
    return false;
  }
  for (const issue of deepest(read.error.issues)) {
    report(loading, issue, nodeAt(field.node, issue.path), `"${field.name}" of "${action}"`);
  }
  return true;
}

/**
 * Warns if a list or mapping is given for a string parameter. Ansible converts it to its Python representation, which
 * is rarely intended.
 */
function warnOfStructure(loading: Loading, field: Field, taken: unknown, action: string): void {
  const { literal } = field;
  if (typeof literal !== 'object' || literal === null) return;
  const text = str(fromData(literal));
  if (taken !== text) return;
  loading.report.warning(
    'args/bad-value',
    field.node.at,
    `"${field.name}" of "${action}" is a text, so this becomes ${text}`,
    'Put the text in quotes',
  );
}

/**
 * Checks the rules of a module that involve several parameters. Call it only if each parameter is valid by itself. If
 * some values are computed, only problems that occur with every possible value are reported.
 */
export function moduleProblems(
  loading: Loading,
  module: Parameterized,
  fields: readonly Field[],
  action: { readonly name: string; readonly at: Location },
): void {
  const args = fields.map((field): [string, Possible] => [
    field.name,
    field.literal === undefined ? { mayBeOmitted: mentionsOmit(field.node) } : { value: field.literal },
  ]);
  const [first, ...others] = possibleCases(module, new Map(args)).map((one) => problemsOf(module, one));
  for (const [key, issue] of first ?? []) {
    if (!others.every((one) => one.has(key))) continue;
    if (dependencies(issue).some((name) => fields.some((one) => one.name === name && one.literal === undefined)))
      continue;
    const [name, ...rest] = issue.path;
    const field = fields.find((one) => one.name === name);
    // The problem is in the placeholder for a computed value, not in the user's input.
    if (field?.literal === undefined && field !== undefined && !namesAnother(module, issue.message, field.name))
      continue;
    const at = field === undefined ? action.at : nodeAt(field.node, rest);
    report(loading, issue, at, field === undefined ? `"${action.name}"` : `"${field.name}" of "${action.name}"`);
  }
}

/** Returns the parameters on whose contents a problem depends. */
function dependencies(issue: z.core.$ZodIssue): readonly string[] {
  const marked = z.looseObject({ params: z.looseObject({ dependsOn: z.array(z.string()) }) }).safeParse(issue);
  return marked.success ? marked.data.params.dependsOn : [];
}

/** Returns true if a message names another parameter of the module. */
function namesAnother(module: Parameterized, message: string, own: string): boolean {
  const quoted = [...message.matchAll(/"([\w-]+)"/g)].map((match) => match[1] ?? '');
  return quoted.some((name) => name !== own && Object.hasOwn(module.params.shape, name));
}

function problemsOf(
  module: Parameterized,
  args: Readonly<Record<string, Json>>,
): ReadonlyMap<string, z.core.$ZodIssue> {
  const read = parseArguments(module, args);
  const issues = read.success ? [] : read.error.issues;
  return new Map(issues.map((issue) => [`${issue.path.join('.')} ${issue.message}`, issue]));
}

function mentionsOmit(node: YamlNode): boolean {
  if (node.kind === 'scalar') return /\bomit\b/.test(scalarText(node));
  return node.kind === 'sequence'
    ? node.items.some(mentionsOmit)
    : node.entries.some(({ value }) => mentionsOmit(value));
}

function report(loading: Loading, issue: z.core.$ZodIssue, at: Location, what: string): void {
  if (issue.code === 'unrecognized_keys') {
    for (const key of issue.keys) loading.report.error('args/unknown-parameter', at, `${what} has no "${key}"`);
    return;
  }
  const help = issue.code === 'invalid_value' ? nearWord(issue, at) : undefined;
  loading.report.error('args/bad-value', at, `${what}: ${lowerFirst(issue.message)}`, help);
}

function nearWord(issue: z.core.$ZodIssueInvalidValue, at: Location): string | undefined {
  const written = at.source.text.slice(at.start, at.end).replace(/^['"]|['"]$/g, '');
  return didYouMean(written, issue.values.map(String));
}

/** Replaces the problems of a union with those of the alternative that matched furthest. */
function deepest(issues: readonly z.core.$ZodIssue[]): readonly z.core.$ZodIssue[] {
  return issues.flatMap((issue) => {
    if (issue.code !== 'invalid_union' || issue.message !== 'Invalid input') return [issue];
    const [best] = [...issue.errors].sort((a, b) => depth(b) - depth(a));
    if (best === undefined || best.length === 0) return [issue];
    return deepest(best).map((inner) => ({ ...inner, path: [...issue.path, ...inner.path] }));
  });
}

function depth(issues: readonly z.core.$ZodIssue[]): number {
  return Math.max(0, ...issues.map((issue) => issue.path.length));
}

function lowerFirst(text: string): string {
  return /^[A-Z][a-z ]/.test(text) ? text.slice(0, 1).toLowerCase() + text.slice(1) : text;
}

/** Returns the location of a part of a node, or of its nearest existing parent. */
export function nodeAt(node: YamlNode, path: readonly PropertyKey[]): Location {
  const [key, ...rest] = path;
  if (key === undefined) return node.at;
  if (node.kind === 'sequence') {
    const item = node.items[Number(key)];
    return item === undefined ? node.at : nodeAt(item, rest);
  }
  if (node.kind === 'scalar') return node.at;
  const entry = node.entries.find((one) => scalarText(one.key) === String(key));
  return entry === undefined ? node.at : nodeAt(entry.value, rest);
}
