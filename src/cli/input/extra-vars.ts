import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import type { Source } from '../../core/source.ts';
import { readingText } from '../../core/text-file.ts';
import type { Json } from '../../core/value.ts';
import { meantPath } from '../../project/inventory/text.ts';
import { parseKeyValues } from '../../project/playbook/key-value.ts';
import type { Variables } from '../../language/vars/term.ts';
import { type CompiledVariables, joinVariables, variablesOf, variablesOfNode } from '../../language/vars/variables.ts';
import type { YamlScalar } from '../../language/yaml/node.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import type { InputOptions } from '../option-values.ts';
import { problem } from '../problem.ts';

/**
 * Parses the values of `-e`: `name=value` pairs with text values, as in Ansible; YAML or JSON that begins with `{` or
 * `[`; or `@file`. Later options win over earlier ones.
 */
export function readExtraVars(
  given: readonly string[],
  readFile: (path: string) => string | undefined,
): CompiledVariables {
  const all = given.map((text) => readOne(text, readFile));
  return {
    variables: joinVariables(all.map(({ variables }) => variables)),
    diagnostics: all.flatMap(({ diagnostics }) => diagnostics),
  };
}

/** Adds the options that define settings. Each `--allow` is one more definition of the setting `allow`. */
export function withSettingOptions(
  extra: CompiledVariables,
  { allow = [], pause, pauseAfter }: Pick<InputOptions, 'allow' | 'pause' | 'pauseAfter'>,
): CompiledVariables {
  const define = (origin: string, name: string, text: string | undefined): Variables => {
    if (text === undefined) return new Map();
    const at = { source: { path: origin, text }, start: 0, end: text.length };
    return new Map([[name, { term: { kind: 'constant', value: text, at }, level: 'extra', origin }]]);
  };
  const parts = [
    ...allow.map((text) => define('--allow', 'allow', text)),
    define('--pause', 'rollout_pause', pause),
    define('--pause-after', 'rollout_pause_after', pauseAfter),
  ];
  return { ...extra, variables: joinVariables([extra.variables, ...parts]) };
}

/** Returns the text of `-e` that gives a variable this value. */
export function variableText(name: string, value: Json): string {
  return typeof value === 'string' && /^[^\s'"\\]+$/.test(value)
    ? `${name}=${value}`
    : JSON.stringify({ [name]: value });
}

function readOne(text: string, readFile: (path: string) => string | undefined): CompiledVariables {
  if (text.startsWith('@')) {
    const path = text.slice(1);
    const content = readingText(() => readFile(path));
    if (!content.ok) return refused(content.error.diagnostic);
    if (content.value !== undefined) return fromYaml({ path, text: content.value }, path);
    return refused(problem('cli/unreadable-file', `-e names the file "${path}", which is not there`, meantPath(path)));
  }
  const source: Source = { path: '-e', text };
  if (/^\s*[{[]/.test(text)) return fromYaml(source, '-e');
  return fromPairs(source);
}

function refused(diagnostic: Diagnostic): CompiledVariables {
  return { variables: new Map(), diagnostics: [diagnostic] };
}

function fromYaml(source: Source, origin: string): CompiledVariables {
  const { root, diagnostics } = parseYaml(source);
  if (hasErrors(diagnostics)) return { variables: new Map(), diagnostics };
  const read = variablesOfNode(root, 'extra', origin);
  return { variables: read.variables, diagnostics: [...diagnostics, ...read.diagnostics] };
}

function fromPairs(source: Source): CompiledVariables {
  const { text } = source;
  const at = { source, start: 0, end: text.length };
  const whole: YamlScalar = {
    kind: 'scalar',
    value: text,
    text,
    style: 'double',
    at,
    place: (start, end) => ({ source, start, end }),
  };
  const { pairs, rest, unclosed } = parseKeyValues(whole, () => true);
  const { variables, diagnostics } = variablesOf({ kind: 'mapping', entries: pairs, at }, 'extra', '-e');
  if (!unclosed && rest === undefined) return { variables, diagnostics };
  const path = /^[./]/.test(text);
  const wrong: Diagnostic = {
    ...problem(
      'cli/extra-vars',
      unclosed ? 'A quote is opened and never closed' : `Expected "name=value", found "${rest?.text ?? text}"`,
      path ? `Write -e @${text} to read the file` : undefined,
    ),
    at: unclosed ? at : (rest?.at ?? at),
  };
  return { variables, diagnostics: [...diagnostics, wrong] };
}
