import type { Value } from '../../../../core/value.ts';
import { compileTemplate } from '../../../../language/expr/compile.ts';
import { isVariableName } from '../../../../language/vars/names.ts';
import type { Term } from '../../../../language/vars/term.ts';
import { inherit } from '../../inherit.ts';
import type { Role, Task } from '../../tree.ts';
import type { Where } from '../where.ts';

/**
 * Returns the task that checks a role's arguments against its argument_specs. As in Ansible, it runs before the role's
 * own tasks and has the tag `always`.
 */
export function validationTask(where: Where, role: Role): Task | undefined {
  const spec = role.argumentSpec;
  const module = where.loading.options.registry.find('validate_argument_spec');
  if (spec === undefined || module === undefined) return undefined;
  const { at, entry, shortDescription } = spec;
  const constant = (value: Value): Term => ({ kind: 'constant', value, at });
  const path = compileTemplate('{{ role_path }}', () => at);
  const context = Object.entries({
    type: constant('role'),
    name: constant(role.name),
    argument_spec_name: constant(entry),
    path: path.ok ? { kind: 'template' as const, template: path.value, at } : constant(role.path),
  }).map(([key, value]) => ({ key: constant(key), value }));
  return {
    kind: 'task',
    id: `${where.id}/argument_specs`,
    at,
    name: constant(
      `Validating arguments against arg spec '${entry}'${shortDescription === undefined ? '' : ` - ${shortDescription}`}`,
    ),
    keywords: inherit(where.inherited.keywords, { tags: ['always'] }),
    role,
    file: where.file,
    action: 'ansible.builtin.validate_argument_spec',
    module,
    args: {
      kind: 'mapping',
      entries: new Map([
        ['argument_spec', constant(spec.written)],
        ['provided_arguments', { kind: 'mapping', entries: argumentsOf(spec.options.keys(), at), at }],
        ['validate_args_context', { kind: 'mapping', entries: context, at }],
      ]),
      at,
    },
    until: [],
    notify: [],
  };
}

/** Returns the current value of each variable, omitting undefined ones. */
function argumentsOf(names: Iterable<string>, at: Term['at']): readonly { readonly key: Term; readonly value: Term }[] {
  // Other names cannot be variables, so they never have a value.
  return [...names].filter(isVariableName).flatMap((name) => {
    const compiled = compileTemplate(`{{ ${name} | default(omit) }}`, () => at);
    if (!compiled.ok) return [];
    const key: Term = { kind: 'constant', value: name, at };
    return [{ key, value: { kind: 'template', template: compiled.value, at } }];
  });
}
