import { placeText } from '../../core/source.ts';
import { fromData, type Value } from '../../core/value.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Term } from '../../language/vars/term.ts';
import { type CallResult, type Item, nothingDone } from './call.ts';

/** Returns the reason for an unknown result in check mode. */
export function dependsOn(task: Task): string {
  return `It depends on task ${titleOf(task)}`;
}

/** Returns the name of a task as written in the playbook, with its place. */
function titleOf({ name, action, at }: Task): string {
  const written =
    name?.kind === 'constant' && typeof name.value === 'string'
      ? name.value
      : name?.kind === 'template'
        ? name.template.text
        : action;
  return `"${written}" (${placeText(at)})`;
}

/** Returns the result of a call whose plan is unknown in check mode; it may not even run. */
export function unknownCall(item: Item | undefined, because: string): CallResult {
  const result = { msg: because, failed: false };
  return { ...nothingDone, item, outcome: 'unknown', result, unknown: because, note: because };
}

/** Fields that every result may have. */
const common = ['changed', 'msg'];

/**
 * Returns the value that `register` stores for a call. Fields that the module cannot determine before the changes are
 * unknown. If a failure would end the play on the host (`mayFail` is false), `failed` is known to be false.
 */
export function callTerm(task: Task, result: CallResult, mayFail: boolean): Term {
  const { at } = task;
  if (result.unknown === undefined) return { kind: 'constant', value: fromData(result.result), at };
  const because = result.unknown;
  const isOpen = result.outcome === 'unknown';
  // A module of Ansible does not declare its fields.
  if (isOpen && task.module.bridged !== undefined) return { kind: 'unknown', because, at };
  const hidden = new Set([...(isOpen ? common : []), ...(mayFail ? ['failed'] : [])]);
  const known = Object.entries(result.result).filter(([name]) => !hidden.has(name));
  const given = new Set(known.map(([name]) => name));
  const names = [
    ...Object.keys(task.module.returns.shape),
    ...common,
    ...hidden,
    // A call without a plan may be skipped.
    ...(isOpen && result.changes.length === 0 ? ['skipped'] : []),
  ];
  const unknown = [...new Set(names)].filter((name) => !given.has(name));
  return mappingTerm(
    task,
    new Map<string, Term>([
      ...known.map(([name, json]): [string, Term] => [name, { kind: 'constant', value: fromData(json), at }]),
      ...unknown.map((name): [string, Term] => [name, { kind: 'unknown', because, at }]),
    ]),
  );
}

export function mappingTerm({ at }: Task, fields: ReadonlyMap<string, Term>): Term {
  const key = (value: Value): Term => ({ kind: 'constant', value, at });
  return { kind: 'mapping', entries: [...fields].map(([name, value]) => ({ key: key(name), value })), at };
}
