import { oneSlipAway } from '../../../../core/near.ts';
import type { Location } from '../../../../core/source.ts';
import { closest } from '../../../../core/suggest.ts';
import { aliasesOf, metaOf, type Parameterized, parameterName } from '../../../../modules/contract/arguments.ts';
import { refusedParameter, usualValue } from '../../../../modules/contract/refused-parameters.ts';
import type { Term } from '../../../../language/vars/term.ts';
import { argumentNode, literalOf } from './argument-node.ts';
import { expressionTerm } from '../expression-term.ts';
import { findKeyword } from '../../keywords.ts';
import type { Loading } from '../../loading.ts';
import { parametersOf } from './parameters.ts';
import type { RawArguments } from './raw-arguments.ts';
import { isTemplated, readTerm } from '../text.ts';
import { booleanOf } from '../values.ts';
import type { YamlNode, YamlScalar } from '../../../../language/yaml/node.ts';
import type { Args } from '../../tree.ts';
import { type Field, fieldProblems, isOpen, moduleProblems } from './validate.ts';

/**
 * Reads arguments as terms, by the module's own parameter names. Literal values are checked against the module's schema
 * here; computed ones are checked at run time. `defaulted` lists the parameters that module_defaults provides.
 */
export function readArguments(
  loading: Loading,
  module: Parameterized,
  raw: RawArguments,
  action: { readonly name: string; readonly at: Location },
  defaulted: ReadonlySet<string>,
): Args {
  if (raw.dynamic === undefined && isOpen(module) && raw.entries.some(({ key }) => isTemplated(key))) {
    return { kind: 'dynamic', term: computedNames(loading, raw), entries: new Map() };
  }
  const { shape } = module.params;
  const entries = new Map<string, Term>();
  const given = new Map<string, { readonly field: Field; readonly written: string }>();
  const written = new Set(raw.entries.map(({ name }) => parameterName(module, name)));
  let sound = true;
  for (const { key, name, value } of [...raw.entries, ...fromVariables(module, raw, action.at, defaulted)]) {
    const own = parameterName(module, name);
    const isUnknown = shape[own] === undefined && !isOpen(module);
    if (isUnknown && isUsual(loading, action.name, name, value)) continue;
    if (isUnknown && isIgnored(module, name)) {
      const message = `"${action.name}" has no parameter "${name}"`;
      loading.report.warning('args/unknown-parameter', key.at, message, 'As in Ansible, it has no effect. Remove it');
      continue;
    }
    const meant = isUnknown ? unknownParameter(loading, module, name, key.at, action.name) : undefined;
    if (isUnknown) sound = false;
    if (isUnknown && (meant === undefined || written.has(meant))) {
      // Only its templates can be checked.
      entries.set(name, readTerm(loading, value));
      continue;
    }
    const parameter = meant ?? own;
    // Without documentation, `yes` and `0644` still mean to a module of Ansible what they mean there.
    const schema = shape[parameter] ?? ('bridged' in module ? module.params.def.catchall : undefined);
    const before = given.get(parameter);
    if (before !== undefined) {
      sound = false;
      twice(loading, parameter, before, name, key.at);
      if (before.written === name) continue;
    }
    const isExpression = metaOf(schema)?.['expression'] === true;
    const node =
      isExpression || schema === undefined ? value : argumentNode(loading, value, schema, 'bridged' in module);
    // If a parameter is given under several names, the run uses the one that is not omitted.
    entries.set(
      before === undefined ? parameter : name,
      isExpression ? expressionTerm(loading, node, name) : readTerm(loading, node),
    );
    const literal = isExpression ? undefined : literalOf(node);
    const field: Field = { name: parameter, schema, literal, node, key: key.at };
    given.set(parameter, { field, written: name });
    if (fieldProblems(loading, field, action.name)) sound = false;
  }
  if (raw.dynamic !== undefined) return { kind: 'dynamic', term: readTerm(loading, raw.dynamic), entries };
  const fields = [...given.values()].map((one) => one.field);
  const unknown = raw.entries
    .map(({ name }) => name)
    .filter((name) => shape[parameterName(module, name)] === undefined);
  // The parameter that a misspelt name stands for is not reported as missing.
  const meant = unknown.flatMap((name) => closest(name, Object.keys(shape)) ?? []);
  if (missingParameters(loading, module, action, new Set([...given.keys(), ...defaulted, ...meant]))) sound = false;
  if (sound && defaulted.size === 0 && parametersOf(module).haveRules) moduleProblems(loading, module, fields, action);
  return { kind: 'mapping', entries, at: raw.at };
}

function isUsual(loading: Loading, action: string, name: string, value: YamlNode): boolean {
  const usual = usualValue(loading.options.registry.find(action)?.name ?? '', name);
  return usual !== undefined && booleanOf(loading, value) === usual;
}

/** A misspelt parameter and an indented keyword are meant to have an effect, so they stay errors. */
function isIgnored({ ignoresUnknown, params }: Parameterized, name: string): boolean {
  const isKeyword = findKeyword(name) !== undefined || name.startsWith('with_');
  return ignoresUnknown === true && !isKeyword && oneSlipAway(name, Object.keys(params.shape), 2) === undefined;
}

/** Returns the parameters that a task leaves out and takes from a variable instead, as if it had written them. */
function fromVariables(
  module: Parameterized,
  raw: RawArguments,
  at: Location,
  defaulted: ReadonlySet<string>,
): RawArguments['entries'] {
  const { fromVariables } = parametersOf(module);
  if (fromVariables.length === 0 || raw.dynamic !== undefined) return [];
  const given = new Set(raw.entries.map(({ name }) => parameterName(module, name)));
  return fromVariables.flatMap(({ name, variable, unless }) => {
    if ([name, unless].some((one) => typeof one === 'string' && (given.has(one) || defaulted.has(one)))) return [];
    const node = (text: string): YamlScalar => ({
      kind: 'scalar',
      value: text,
      text,
      style: 'plain',
      at,
      place: () => at,
    });
    return [{ key: node(name), name, value: node(`{{ ${variable} }}`) }];
  });
}

/** Reads arguments with computed names, such as those of set_fact, as one term that is evaluated as a whole. */
function computedNames(loading: Loading, raw: RawArguments): Term {
  const entries = raw.entries.map(({ key, value }) => ({
    key: readTerm(loading, key),
    value: readTerm(loading, value),
  }));
  return { kind: 'mapping', entries, at: raw.at };
}

/** Reports an unknown parameter. Returns the parameter that was probably meant. */
export function unknownParameter(
  loading: Loading,
  module: Parameterized,
  name: string,
  at: Location,
  action: string,
): string | undefined {
  const known = Object.entries(module.params.shape).flatMap(([field, schema]) => [field, ...aliasesOf(schema)]);
  const reason = whyRefused(loading, action, name) ?? keywordOfTasks(loading, name, action);
  const near = reason === undefined ? closest(name, known) : undefined;
  loading.report.error(
    'args/unknown-parameter',
    at,
    `"${action}" has no parameter "${name}"`,
    reason ??
      (near === undefined ? undefined : `Did you mean "${near}"?`) ??
      (known.length === 0 ? 'It takes none' : `It has ${known.slice(0, 12).join(', ')}`),
  );
  return near === undefined ? undefined : parameterName(module, near);
}

/**
 * Returns a hint if a task keyword was indented like a parameter. The variables that such a loop or register would set
 * are not reported as undefined elsewhere.
 */
function keywordOfTasks(loading: Loading, name: string, action: string): string | undefined {
  const isLoop = name === 'loop' || name.startsWith('with_');
  if (!isLoop && findKeyword(name)?.where.includes('task') !== true) return undefined;
  if (isLoop) loading.excused.add('item');
  return `It is a keyword of tasks: begin it where "${action}:" begins`;
}

function whyRefused(loading: Loading, action: string, name: string): string | undefined {
  const module = loading.options.registry.find(action);
  return module === undefined ? undefined : refusedParameter(module.name, name);
}

/**
 * Reports a parameter that is given twice. Under an alias this is only a warning, as in Ansible, because one of the two
 * may be omitted with `default(omit)`.
 */
function twice(
  loading: Loading,
  parameter: string,
  before: { readonly field: Field; readonly written: string },
  name: string,
  at: Location,
): void {
  const alias = [before.written, name].find((written) => written !== parameter);
  loading.report[before.written === name ? 'error' : 'warning'](
    'args/duplicate-parameter',
    at,
    alias === undefined
      ? `"${name}" is given twice`
      : `"${alias}" is another name of "${parameter}", which is given twice`,
    'Keep one of them',
    [{ message: 'The first one', at: before.field.key }],
  );
}

function missingParameters(
  loading: Loading,
  module: Parameterized,
  action: { readonly name: string; readonly at: Location },
  given: ReadonlySet<string>,
): boolean {
  const missing = parametersOf(module).required.filter((name) => !given.has(name));
  for (const name of missing) {
    loading.report.error('args/missing-parameter', action.at, `"${action.name}" needs "${name}"`, `Add "${name}: ..."`);
  }
  return missing.length > 0;
}
