import type { Variables } from '../../language/vars/term.ts';
import { withDeclaredTypes } from './declared-types.ts';
import type { Play, Role } from './tree.ts';

/** The sources of the variables that one host sees at one place of a play. */
export interface Sources {
  /** Defaults that every other source overrides. */
  readonly weakest?: Variables;
  /** The roles of the play, whose variables all its tasks see. */
  readonly roles: readonly Role[];
  /** The role that contains the task. */
  readonly role: Role | undefined;
  readonly inventory: readonly Variables[];
  readonly facts: Variables;
  readonly play: Pick<Play, 'vars' | 'varsSchema'>;
  /** Variables from vars_prompt and vars_files. */
  readonly files: readonly Variables[];
  /** Variables of the enclosing blocks and of the task, outermost first. */
  readonly own: readonly Variables[];
  readonly includeVars: Variables;
  readonly setFacts: Variables;
  readonly extra: Variables;
}

/**
 * Returns all layers in Ansible's order of precedence, weakest first. See
 * https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_variables.html
 */
export function inOrder(from: Sources): readonly Variables[] {
  const { role } = from;
  const isParam = (layer: Variables): boolean => {
    const first = layer.values().next();
    return first.done !== true && (first.value.level === 'include-param' || first.value.level === 'role-param');
  };
  return withDeclaredTypes(
    [...from.roles, ...(role === undefined ? [] : [role]), from.play],
    [
      ...(from.weakest === undefined ? [] : [from.weakest]),
      ...from.roles.map((one) => one.defaults),
      ...(role === undefined ? [] : [role.defaults]),
      ...from.inventory,
      from.facts,
      from.play.vars,
      ...from.files,
      ...from.roles.map((one) => one.exports),
      ...(role === undefined ? [] : [role.vars]),
      ...from.own.filter((layer) => !isParam(layer)),
      from.includeVars,
      from.setFacts,
      ...(role === undefined ? [] : [role.params]),
      ...from.own.filter(isParam),
      from.extra,
    ],
  );
}
