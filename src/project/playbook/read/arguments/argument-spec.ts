import { compileRegex, problemText, type Regex } from '../../../../language/python/regex.ts';
import type { YamlNode } from '../../../../language/yaml/node.ts';
import { toValue } from '../../../../language/yaml/value.ts';
import { checkNames, type Fields, fieldsOf } from '../fields.ts';
import type { Loading } from '../../loading.ts';
import { isNothing, readTerm } from '../text.ts';
import type { ArgumentOption, ArgumentSpec, VarsSchema } from '../../tree.ts';
import { literalBoolean, literalText, literalWord, scalarText, wrongType } from '../values.ts';

const types = [
  'str',
  'int',
  'float',
  'bool',
  'list',
  'dict',
  'path',
  'raw',
  'json',
  'jsonarg',
  'bytes',
  'bits',
] as const;

const optionKeys = [
  'type',
  'required',
  'default',
  'choices',
  'elements',
  'options',
  'description',
  'version_added',
  'no_log',
  'aliases',
  'apply_defaults',
  'removed_in_version',
  'removed_at_date',
  'removed_from_collection',
  'deprecated_aliases',
  'mutually_exclusive',
  'required_together',
  'required_one_of',
  'required_if',
  'required_by',
];

/** Ansible has no patterns, so only hlb's own `vars_schema` has them. */
const variableKeys = [...optionKeys, 'pattern'];

const entryKeys = ['short_description', 'description', 'author', 'options', 'version_added', 'seealso', 'deprecated'];

/** Reads the argument specification of one entry point of a role (`main`, or a file of `tasks_from`). */
export function readArgumentSpec(
  loading: Loading,
  specs: YamlNode | undefined,
  entry: string,
): ArgumentSpec | undefined {
  if (specs === undefined || isNothing(specs)) return undefined;
  if (specs.kind !== 'mapping') return wrongType(loading, specs, 'argument_specs', 'a mapping of entry points');
  const node = fieldsOf(specs).get(entry);
  if (node === undefined || isNothing(node)) return undefined;
  if (node.kind !== 'mapping') return wrongType(loading, node, `argument_specs of ${entry}`, 'a mapping with options');
  const fields = checkNames(loading, fieldsOf(node), `argument_specs of ${entry}`, entryKeys);
  const options = fields.get('options');
  const description = fields.get('short_description');
  return {
    at: node.at,
    entry,
    ...(description?.kind === 'scalar' && description.value !== null
      ? { shortDescription: scalarText(description) }
      : {}),
    written: options === undefined || isNothing(options) ? new Map() : toValue(options),
    options: readOptions(loading, options, optionKeys),
  };
}

/** Reads the `vars_schema` of a play or role, which maps names of variables to their schemas. */
export function readVarsSchema(loading: Loading, node: YamlNode | undefined): VarsSchema | undefined {
  if (node === undefined || isNothing(node)) return undefined;
  return { at: node.at, options: readOptions(loading, node, variableKeys) };
}

function readOptions(
  loading: Loading,
  node: YamlNode | undefined,
  keys: readonly string[],
): ReadonlyMap<string, ArgumentOption> {
  if (node === undefined || isNothing(node)) return new Map();
  if (node.kind !== 'mapping') {
    wrongType(loading, node, 'options', 'a mapping from names to what they take');
    return new Map();
  }
  return new Map(
    node.entries.flatMap(({ key, value }) => {
      const option = readOption(loading, scalarText(key), value, keys);
      return option === undefined ? [] : [[scalarText(key), option] as const];
    }),
  );
}

function readOption(
  loading: Loading,
  name: string,
  node: YamlNode,
  keys: readonly string[],
): ArgumentOption | undefined {
  if (node.kind !== 'mapping')
    return wrongType(loading, node, `The option "${name}"`, 'a mapping with type, required and the like');
  const fields = checkNames(loading, fieldsOf(node), `the option "${name}"`, keys);
  const read = <T>(key: string, how: (found: YamlNode) => T | undefined): T | undefined => {
    const found = fields.get(key);
    return found === undefined ? undefined : how(found);
  };
  const description = fields.get('description');
  const pattern = read('pattern', (found) => readPattern(loading, found));
  const elements = read('elements', (found) => literalWord(loading, found, 'elements', types));
  return {
    at: node.at,
    type: read('type', (found) => literalWord(loading, found, 'type', types)) ?? 'str',
    required: read('required', (found) => literalBoolean(loading, found, 'required')) ?? false,
    ...(description?.kind === 'scalar' && description.value !== null ? { description: scalarText(description) } : {}),
    ...(elements === undefined ? {} : { elements }),
    ...choicesOf(loading, fields),
    ...(pattern === undefined ? {} : { pattern }),
    options: readOptions(loading, fields.get('options'), keys),
  };
}

function readPattern(loading: Loading, node: YamlNode): Regex | undefined {
  const text = literalText(loading, node, 'pattern');
  if (text === undefined) return undefined;
  const regex = compileRegex(text);
  if (regex.ok) return regex.value;
  loading.report.error('args/bad-value', node.at, `"${text}" is not a regular expression: ${problemText(regex.error)}`);
  return undefined;
}

function choicesOf(loading: Loading, fields: Fields): Pick<ArgumentOption, 'choices'> {
  const node = fields.get('choices');
  if (node === undefined) return {};
  if (node.kind !== 'sequence') {
    wrongType(loading, node, 'choices', 'a list');
    return {};
  }
  return { choices: node.items.map((item) => readTerm(loading, item)) };
}
