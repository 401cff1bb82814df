import { tried } from '../../../core/result.ts';
import { type DataObject, fromData, isList, isMapping, type Mapping, type Value } from '../../../core/value.ts';
import { repr, str } from '../../../language/python/repr.ts';

/** Checks values against an argument spec of Ansible. Returns all problems in Ansible's wording and order. */
export function argumentProblems(spec: DataObject, given: DataObject): readonly string[] {
  const unsupported: Unsupported = { names: [], supported: '' };
  const problems = levelProblems(mappingOf(fromData(spec)), mappingOf(fromData(given)), [], unsupported);
  if (unsupported.names.length === 0) return problems;
  const names = unsupported.names.sort().join(', ');
  return [...problems, `${names}. Supported parameters include: ${unsupported.supported}.`];
}

/** Unknown names from all levels. Like Ansible, lists only the supported names of the last of these levels. */
interface Unsupported {
  readonly names: string[];
  supported: string;
}

/** `path` contains the enclosing options, outermost first. */
function levelProblems(
  spec: Mapping,
  written: Mapping,
  path: readonly string[],
  unsupported: Unsupported,
): readonly string[] {
  const rules = [...spec].map(([name, rule]) => ({ name: str(name), rule: mappingOf(rule) }));
  const given = new Map([...written].map(([name, value]) => [str(name), value]));
  for (const { name, rule } of rules) {
    for (const alias of aliasesOf(rule)) {
      const value = given.get(alias);
      if (value !== undefined) given.set(name, value);
    }
  }
  const legal = new Set(rules.flatMap(({ name, rule }) => [name, ...aliasesOf(rule)]));
  for (const name of given.keys()) {
    if (legal.has(name)) continue;
    unsupported.names.push([...path, name].join('.'));
    unsupported.supported = supportedText(rules);
  }
  const found = path.length === 0 ? '' : ` found in ${path.join(' -> ')}`;
  const missing = rules.filter(({ name, rule }) => rule.get('required') === true && !given.has(name));
  const names = missing.map(({ name }) => name).sort();
  return [
    ...(names.length === 0 ? [] : [`missing required arguments: ${names.join(', ')}${found}`]),
    ...rules.flatMap(({ name, rule }) => typeProblems(name, rule, given.get(name), path)),
    ...rules.flatMap(({ name, rule }) => choiceProblem(name, rule, given.get(name))).map((one) => one + found),
    ...rules.flatMap(({ name, rule }) => innerProblems(name, rule, given.get(name), path, unsupported)),
  ];
}

function supportedText(rules: readonly { readonly name: string; readonly rule: Mapping }[]): string {
  const names = rules.map(({ name }) => name).sort();
  const aliases = rules.flatMap(({ rule }) => aliasesOf(rule)).sort();
  return names.join(', ') + (aliases.length === 0 ? '' : ` (${aliases.join(', ')})`);
}

function typeProblems(
  name: string,
  rule: Mapping,
  value: Value | undefined,
  path: readonly string[],
): readonly string[] {
  if (value === undefined || (value === null && rule.get('required') !== true)) return [];
  const type = typeOf(rule);
  const place = path.length === 0 ? '' : ` found in '${path.join(' -> ')}'`;
  const why = whyNot(type, value);
  if (why !== undefined) {
    const where = place === '' ? '' : `${place}.`;
    return [`argument '${name}' is of type ${kindOf(value)}${where} and we were unable to convert to ${type}: ${why}`];
  }
  const elements = rule.get('elements');
  if (type !== 'list' || typeof elements !== 'string') return [];
  return asList(value).flatMap((one) => {
    const wrong = whyNot(elements, one);
    return wrong === undefined
      ? []
      : [
          `Elements value for option '${name}'${place} is of type ${kindOf(one)} and we were unable to convert to ${elements}: ${wrong}`,
        ];
  });
}

function choiceProblem(name: string, rule: Mapping, value: Value | undefined): readonly string[] {
  const choices = listOf(rule.get('choices')).map(str);
  if (choices.length === 0 || value === undefined) return [];
  const text = choices.join(', ');
  if (typeOf(rule) !== 'list')
    return choices.includes(str(value)) ? [] : [`value of ${name} must be one of: ${text}, got: ${str(value)}`];
  const wrong = asList(value)
    .map(str)
    .filter((one) => !choices.includes(one));
  return wrong.length === 0
    ? []
    : [`value of ${name} must be one or more of: ${text}. Got no match for: ${wrong.join(', ')}`];
}

function innerProblems(
  name: string,
  rule: Mapping,
  value: Value | undefined,
  path: readonly string[],
  unsupported: Unsupported,
): readonly string[] {
  const options = rule.get('options');
  if (!isMapping(options) || value === undefined || value === null) return [];
  const hasDicts = typeOf(rule) === 'list' && rule.get('elements') === 'dict';
  if (!hasDicts && typeOf(rule) !== 'dict') return [];
  const members = isList(value) ? value : [value];
  return members.flatMap((one) => {
    const inner = dictOf(one);
    return inner === undefined
      ? [`value of '${name}' must be of type dict or list of dicts`]
      : levelProblems(options, inner, [...path, name], unsupported);
  });
}

/** Returns why a value cannot be converted to a type; undefined if it can. */
function whyNot(type: string, value: Value): string | undefined {
  const isScalar = value !== null && typeof value !== 'object';
  const never = (what: string): string => `<class '${kindOf(value)}'> cannot be converted to a ${what}`;
  switch (type) {
    case 'int':
      return isScalar && (typeof value === 'boolean' || /^\s*[+-]?\d+(\.0*)?\s*$/.test(String(value)))
        ? undefined
        : `"${typeof value === 'string' ? repr(value) : str(value)}" cannot be converted to an int`;
    case 'float':
      return isScalar && value !== '' && Number.isFinite(Number(value)) ? undefined : never('float');
    case 'bool':
      if (!isScalar) return never('bool');
      return /^(true|false|yes|no|on|off|y|n|t|f|1|0|1\.0|0\.0)$/i.test(String(value).trim())
        ? undefined
        : `The value '${String(value)}' is not a valid boolean`;
    case 'list':
      return isList(value) || isScalar ? undefined : never('list');
    case 'dict':
      if (isMapping(value)) return undefined;
      if (typeof value !== 'string') return never('dict');
      if (dictOf(value) !== undefined) return undefined;
      return value.startsWith('{')
        ? 'unable to evaluate string as dictionary'
        : 'dictionary requested, could not parse JSON or key=value';
    case 'bytes':
      return isSize(value, 'B') ? undefined : never('Byte value');
    case 'bits':
      return isSize(value, 'b') ? undefined : never('Bit value');
    case 'jsonarg':
    case 'json':
      return typeof value === 'string' || (value !== null && typeof value === 'object')
        ? undefined
        : never('json string');
    default:
      return undefined;
  }
}

/** Reports whether a value is a size such as `10M` or `1.5 GB`. */
function isSize(value: Value, unit: 'B' | 'b'): boolean {
  if (typeof value === 'number' || typeof value === 'bigint') return true;
  const [, rest = ''] = /^\s*\d+(?:\.\d*)?\s*([A-Za-z]*)\s*$/.exec(typeof value === 'string' ? value : '-') ?? [];
  return (
    typeof value === 'string' &&
    /^\s*\d/.test(value) &&
    new RegExp(`^([YZEPTGMKBb]|[YZEPTGMK]${unit})?$`, 'i').test(rest)
  );
}

/** Returns a mapping, or parses it from a string. */
function dictOf(value: Value): Mapping | undefined {
  if (isMapping(value)) return value;
  if (typeof value !== 'string') return undefined;
  if (value.startsWith('{')) return tried(() => mappingOf(fromData(JSON.parse(value))));
  const pairs = value.split(/[,\s]+/).filter((part) => part !== '');
  if (pairs.length === 0 || !pairs.every((pair) => pair.includes('='))) return undefined;
  return new Map(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
}

function typeOf(rule: Mapping): string {
  const type = rule.get('type');
  return typeof type === 'string' ? type : 'str';
}

function aliasesOf(rule: Mapping): readonly string[] {
  return listOf(rule.get('aliases')).map(str);
}

function mappingOf(value: Value | undefined): Mapping {
  return isMapping(value) ? value : new Map();
}

function listOf(value: Value | undefined): readonly Value[] {
  return isList(value) ? value : [];
}

function asList(value: Value): readonly Value[] {
  return isList(value) ? value : typeof value === 'string' ? value.split(',') : [value];
}

/** Returns Python's name for the type of a value. */
function kindOf(value: Value): string {
  if (isList(value)) return 'list';
  if (isMapping(value)) return 'dict';
  if (value === null) return 'NoneType';
  if (typeof value === 'string') return 'str';
  if (typeof value === 'boolean') return 'bool';
  return typeof value === 'bigint' ? 'int' : 'float';
}
