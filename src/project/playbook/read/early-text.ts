import { resolve } from 'node:path';
import { hasErrors } from '../../../core/diagnostic.ts';
import { toText } from '../../../language/expr/runtime/text.ts';
import { evaluateTerm } from '../../../language/vars/evaluate.ts';
import { createScope } from '../../../language/vars/scope.ts';
import { termOf } from '../../../language/vars/term-of.ts';
import type { Variables } from '../../../language/vars/term.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import type { Loading } from '../loading.ts';
import { findFile } from '../search.ts';
import { bareRoleName } from './role/role-files.ts';
import { isTemplated, readTerm } from './text.ts';
import type { Role } from '../tree.ts';
import { literalText } from './values.ts';

/** The variables that are known before a play runs. They exclude hosts, facts and everything that tasks set. */
export interface Early {
  /** Layers of variables, weakest first. */
  readonly layers: readonly Variables[];
  readonly baseDir: string;
  /** The role that contains the text. */
  readonly role?: Pick<Role, 'name' | 'collection' | 'path'> | undefined;
}

/**
 * Evaluates a text that must be known before the play runs, such as the name of an import. As in Ansible, it can use
 * variables of the play and its files, those of the enclosing entries, and those given with `-e`.
 */
export function earlyText(
  loading: Loading,
  node: YamlNode,
  what: string,
  early: Early,
  help?: string,
): string | undefined {
  if (!isTemplated(node)) return literalText(loading, node, what, help);
  const { env, extraVars } = loading.options;
  const scope = createScope({
    layers: [...early.layers, ...(extraVars === undefined ? [] : [extraVars])],
    magic: (name) => magic(early, name),
    answer: (request) => {
      if (request.kind === 'env') return { kind: 'text', text: env?.(request.name) ?? '' };
      if (request.kind === 'file') {
        const from = { file: node.at.source.path, role: undefined, baseDir: early.baseDir };
        const path = findFile(loading.options, from, request.search ?? 'files', request.path);
        const text = path === undefined ? undefined : loading.options.readFile(path);
        if (text !== undefined) return { kind: 'text', text };
      }
      return { kind: 'error', message: `${request.kind} cannot be looked up before the play runs` };
    },
    now: () => 0,
    random: () => 0,
  });
  const term = readTerm(loading, node);
  // Errors in the template itself were already reported.
  if (term.kind === 'constant' || hasErrors(termOf(node, loading.options).diagnostics)) return undefined;
  const outcome = evaluateTerm(term, scope);
  if (outcome.kind === 'value') return toText(outcome.value);
  // A variable with an error in its template, which was reported where the variable is set.
  if (outcome.kind === 'failed' && outcome.error.reason === 'syntax' && hasErrors(loading.report.all()))
    return undefined;
  const why = outcome.kind === 'failed' ? outcome.error.message : 'It asks what is only known then';
  loading.report.error(
    'playbook/computed-keyword',
    node.at,
    `${what} has to be known before the play runs: ${why}`,
    help ?? 'Use variables of the play, of vars_files or of -e, or write the value itself',
  );
  return undefined;
}

function magic({ baseDir, role }: Early, name: string): string | undefined {
  if (name === 'playbook_dir') return resolve(baseDir);
  if (name === 'role_path') return role === undefined ? undefined : resolve(role.path);
  if (name === 'role_name') return role === undefined ? undefined : bareRoleName(role);
  return name === 'ansible_role_name' ? role?.name : undefined;
}
