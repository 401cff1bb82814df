import type { Location } from '../../../../core/source.ts';
import type { YamlNode, YamlScalar } from '../../../../language/yaml/node.ts';
import { parseKeyValues, part } from '../../key-value.ts';
import type { Loading } from '../../loading.ts';
import { isNothing, isTemplated } from '../text.ts';
import { kindOf, scalarText } from '../values.ts';

/** Arguments as written, in any of Ansible's forms. */
export interface RawArguments {
  readonly at: Location;
  readonly entries: readonly RawArgument[];
  /** A single template that returns arguments. `entries` override them. */
  readonly dynamic?: YamlScalar;
}

export interface RawArgument {
  readonly key: YamlScalar;
  readonly name: string;
  readonly value: YamlNode;
}

export interface ArgumentForm {
  /** The owner of the arguments for messages, such as `"copy"`. */
  readonly what: string;
  /** The parameter that receives free-form text. */
  readonly freeForm?: string | undefined;
  /** Returns true if `name=` in free-form text is an option. In other argument strings every `name=` is one. */
  readonly isOption: (name: string) => boolean;
}

/**
 * Reads the value after the module's name and merges it over `args:`. A string can be `name=value` pairs, free-form
 * text, or a template that returns a mapping. Reports arguments that cannot be read and returns `undefined`.
 */
export function rawArguments(
  loading: Loading,
  value: YamlNode,
  args: YamlNode | undefined,
  form: ArgumentForm,
): RawArguments | undefined {
  const own = argumentsOf(loading, value, form);
  const more = args === undefined ? undefined : argumentsOf(loading, args, { ...form, freeForm: undefined });
  if (own === undefined || (args !== undefined && more === undefined)) return undefined;
  if (more === undefined) return own;
  if (own.dynamic === undefined) return merged(own, more);
  if (more.dynamic === undefined && more.entries.length === 0) return own;
  loading.report.error(
    'args/mixed-forms',
    own.dynamic.at,
    `Arguments of ${form.what} come from a template and from a mapping at once`,
    'Write the mapping after the module, and the template after "args:"',
  );
  return undefined;
}

function merged(own: RawArguments, more: RawArguments): RawArguments {
  const names = new Set(own.entries.map((entry) => entry.name));
  return { ...more, ...own, entries: [...own.entries, ...more.entries.filter((entry) => !names.has(entry.name))] };
}

function argumentsOf(loading: Loading, node: YamlNode, form: ArgumentForm): RawArguments | undefined {
  if (node.kind === 'mapping') {
    const entries = node.entries.map(({ key, value }) => {
      const name = scalarText(key);
      return { key, name: name === '_raw_params' ? (form.freeForm ?? name) : name, value };
    });
    return { at: node.at, entries };
  }
  if (isNothing(node)) return { at: node.at, entries: [] };
  if (node.kind === 'scalar' && (typeof node.value === 'string' || form.freeForm !== undefined)) {
    return textArguments(loading, node, form);
  }
  loading.report.error(
    'args/not-a-mapping',
    node.at,
    `${form.what} expects its arguments as "name: value", found ${kindOf(node)}`,
    node.kind === 'sequence' ? 'Remove the dashes, so that each line is "name: value"' : undefined,
  );
  return undefined;
}

function textArguments(loading: Loading, node: YamlScalar, form: ArgumentForm): RawArguments | undefined {
  const text = scalarText(node);
  const { pairs, rest, unclosed } = parseKeyValues(node, form.freeForm === undefined ? () => true : form.isOption);
  const isTemplate = pairs.length === 0 && isTemplated(node) && /^\s*\{\{.*\}\}\s*$/s.test(text);
  if (form.freeForm === undefined && isTemplate) return { at: node.at, entries: [], dynamic: node };
  if (unclosed && form.freeForm === undefined) {
    loading.report.error('args/bad-text', node.at, `A quote in the arguments of ${form.what} is never closed`);
    return undefined;
  }
  const entries = pairs.map(({ key, value }) => ({ key, name: key.text, value }));
  if (rest === undefined) return { at: node.at, entries };
  if (form.freeForm === undefined) {
    loading.report.error(
      'args/bad-text',
      rest.at,
      `${form.what} takes no free text, found "${scalarText(rest)}"`,
      'Write arguments as "name: value" below it',
    );
    return undefined;
  }
  // The name of a file may stand in a folded block, which ends with a line break.
  const value = form.freeForm === 'file' ? trimmed(rest) : rest;
  return { at: node.at, entries: [{ key: rest, name: form.freeForm, value }, ...entries] };
}

function trimmed(node: YamlScalar): YamlScalar {
  const text = scalarText(node);
  return text === text.trim() ? node : part(node, text, text.length - text.trimStart().length, text.trimEnd().length);
}
