import type { Variables } from '../../../language/vars/term.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import { checkNames, fieldsOf } from './fields.ts';
import type { Loading } from '../loading.ts';
import { findFile, type SearchFrom } from '../search.ts';
import { namesOf, promptKeys } from './structures.ts';
import { isNothing, literalOfTerm, readTerm } from './text.ts';
import type { VarsFile, VarsPrompt } from '../tree.ts';
import { literalBoolean, textTerm, wrongType } from './values.ts';
import { readVariableName, readVariablesFile } from './variables.ts';

/** Reads `vars_files`. Each entry is a file, or a list of files of which the first existing one is used. */
export function readVarsFiles(loading: Loading, node: YamlNode | undefined): readonly VarsFile[] {
  if (node === undefined || isNothing(node)) return [];
  const nodes = node.kind === 'sequence' ? node.items : [node];
  return nodes.flatMap((item) => {
    const alternatives = item.kind === 'sequence' ? item.items : [item];
    const candidates = alternatives.flatMap((one) => textTerm(loading, one, 'vars_files') ?? []);
    return candidates.length === 0 ? [] : [{ candidates, at: item.at }];
  });
}

/** Returns the variables of those files whose names are literal. */
export function variablesOfFiles(loading: Loading, files: readonly VarsFile[], from: SearchFrom): readonly Variables[] {
  return files.flatMap(({ candidates }) => {
    const names = candidates.flatMap((term) => literalOfTerm(term) ?? []);
    if (names.length < candidates.length) return [];
    const paths = names.flatMap((name) => findFile(loading.options, from, 'vars', name) ?? []);
    return paths.slice(0, 1).map((path) => readVariablesFile(loading, path, 'vars-file', path));
  });
}

const refused = ['encrypt', 'salt', 'salt_size'];

/** Reads `vars_prompt`, the questions to the operator before the play. */
export function readVarsPrompt(loading: Loading, node: YamlNode | undefined): readonly VarsPrompt[] {
  if (node === undefined || isNothing(node)) return [];
  // As in Ansible, a single prompt does not need a list.
  const prompts = node.kind === 'sequence' ? node.items : [node];
  return prompts.flatMap((item) => readPrompt(loading, item) ?? []);
}

function readPrompt(loading: Loading, node: YamlNode): VarsPrompt | undefined {
  if (node.kind !== 'mapping') return wrongType(loading, node, 'vars_prompt', 'a mapping with name and prompt');
  const written = fieldsOf(node);
  for (const name of refused) {
    const entry = written.entries.get(name);
    if (entry === undefined) continue;
    loading.report.error(
      'playbook/refused-keyword',
      entry.key.at,
      `"${name}" cannot be used: hlb does not hash the answer`,
      'Hash it where it is used, with the filter password_hash',
    );
  }
  const fields = checkNames(loading, written, 'vars_prompt', [...namesOf(promptKeys), ...refused]);
  const nameNode = fields.get('name');
  if (nameNode === undefined) {
    loading.report.error(
      'args/missing-parameter',
      node.at,
      'A prompt needs "name", the variable that it sets',
      'Add "name: ..."',
    );
    return undefined;
  }
  const name = readVariableName(loading, nameNode, 'vars_prompt');
  const prompt = fields.get('prompt');
  const fallback = fields.get('default');
  const flag = (key: string, otherwise: boolean): boolean => {
    const found = fields.get(key);
    return found === undefined ? otherwise : (literalBoolean(loading, found, key) ?? otherwise);
  };
  if (name === undefined) return undefined;
  return {
    name,
    prompt: prompt === undefined ? undefined : textTerm(loading, prompt, 'prompt'),
    ...(fallback === undefined ? {} : { default: readTerm(loading, fallback) }),
    private: flag('private', true),
    confirm: flag('confirm', false),
  };
}
