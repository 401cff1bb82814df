import type { Value } from '../../core/value.ts';
import type { Deferred } from '../../language/expr/api.ts';
import type { Include, Task } from '../../project/playbook/tree.ts';
import type { Term, Variables } from '../../language/vars/term.ts';

/** Reads a value of the failed task, with its variables. */
export type ReadFailed = (task: Task | Include, own: Variables, name: string) => Value | Deferred | undefined;

/** Returns `ansible_failed_task`: the keywords of the task that a rescue reports. Templates are evaluated when read. */
export function failedTask(task: Task | Include, name: string, read: ReadFailed): Deferred {
  const { keywords, register, action } = task;
  const evaluated = (term: Term | undefined): Value | Deferred =>
    // The name cannot be that of a variable, which the term may read.
    term === undefined
      ? null
      : (read(task, new Map([['(term)', { term, level: 'task', origin: action }]]), '(term)') ?? null);
  const parts = new Map<Value, () => Value | Deferred>([
    ['name', () => name],
    ['action', () => action],
    ['args', () => evaluated(argumentsOf(task))],
    ['delegate_to', () => evaluated(keywords.delegateTo)],
    ['register', () => register ?? null],
    ['tags', () => keywords.tags],
    ['when', () => keywords.when.map(({ text }) => text)],
  ]);
  return {
    kind: 'deferred',
    part: (key) => parts.get(key)?.(),
    // The templates of the others may be what failed, may read loop variables, or may hold secrets. A rescue that prints
    // the whole task must not fail, nor show more than it names.
    keys: () => [...parts.keys()].filter((key) => key !== 'args' && key !== 'delegate_to'),
    force: () => {
      throw new Error('The parts of ansible_failed_task are read one by one');
    },
  };
}

function argumentsOf(task: Task | Include): Term {
  const at = task.at;
  if (task.kind === 'task' && task.args.kind === 'dynamic') return task.args.term;
  const given: readonly (readonly [string, Term])[] =
    task.kind === 'task' && task.args.kind === 'mapping'
      ? [...task.args.entries]
      : task.kind === 'include'
        ? [[task.what === 'role' ? 'name' : '_raw_params', task.target]]
        : [];
  return {
    kind: 'mapping',
    entries: given.map(([key, value]) => ({ key: { kind: 'constant', value: key, at }, value })),
    at,
  };
}
