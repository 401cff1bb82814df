import { createMemo } from '../../../core/memo.ts';
import { isVariableName } from '../../../language/vars/names.ts';
import type { Level, Variables } from '../../../language/vars/term.ts';
import { type CompiledVariables, variablesOfNode } from '../../../language/vars/variables.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import type { Loading } from '../loading.ts';
import { literalText } from './values.ts';

/** Reads a mapping of variables. Reports a node that is not a mapping, and invalid names. */
export function readVariables(loading: Loading, node: YamlNode, level: Level, origin: string): Variables {
  const { variables, diagnostics } = variablesOfNode(node, level, origin, { decrypt: loading.options.decrypt });
  loading.report.add(diagnostics);
  return variables;
}

const lastCompiled = createMemo<CompiledVariables>();

/**
 * Reads the variables in a file. An empty file has none. They are compiled once, because many plays and includes can use
 * the same role.
 */
export function readVariablesFile(loading: Loading, path: string, level: Level, origin: string): Variables {
  const root = loading.yaml(path)?.root;
  if (root === undefined) return new Map();
  const { decrypt } = loading.options;
  const compile = (): CompiledVariables => variablesOfNode(root, level, origin, { decrypt });
  const { variables, diagnostics } = lastCompiled(root, [level, origin, decrypt], compile);
  loading.report.add(diagnostics);
  return variables;
}

/** Reads the name of a variable that a keyword such as `register` sets. */
export function readVariableName(loading: Loading, node: YamlNode, what: string): string | undefined {
  const name = literalText(loading, node, what);
  if (name === undefined || isVariableName(name)) return name;
  loading.report.error(
    'playbook/bad-variable-name',
    node.at,
    `${what} names "${name}", which no expression could read`,
    `Use letters, digits and "_", such as "${safeName(name)}"`,
  );
  loading.excused.add(name);
  return undefined;
}

function safeName(name: string): string {
  const safe = name.replace(/\W/g, '_').replace(/^(?=\d)/, '_');
  return isVariableName(safe) ? safe : `${safe}_`;
}
