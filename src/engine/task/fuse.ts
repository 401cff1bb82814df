import type { Expression } from '../../language/expr/api.ts';
import type { Block, Entry, Include, Role, Task } from '../../project/playbook/tree.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { Term } from '../../language/vars/term.ts';
import type { Reads } from '../variables/reads.ts';
import { readsItself } from './reads-itself.ts';

/** An entry to run as a unit: a group of tasks (a single task if it cannot be fused), a block or an include. */
export type Unit =
  | { readonly kind: 'group'; readonly tasks: readonly [Task, ...Task[]] }
  | { readonly kind: 'block'; readonly block: Block }
  | { readonly kind: 'include'; readonly include: Include };

export interface Grouping {
  readonly fuse: boolean;
  readonly selected: (entry: Task | Include) => boolean;
  readonly reads: (task: Task) => Reads;
  /**
   * Whether hosts may skip the role because it is used repeatedly. Its tasks are then not grouped with those of other
   * roles.
   */
  readonly isRepeated: (role: Role | undefined) => boolean;
}

/** A group that more tasks may join, with the variables that its tasks set. */
interface OpenGroup {
  readonly tasks: [Task, ...Task[]];
  readonly defined: Set<string>;
  definesAnything: boolean;
}

/** Modules that need the controller between tasks, so they cannot be grouped. */
const flow = new Set([
  'meta',
  'pause',
  'add_host',
  'group_by',
  'include_vars',
  'fetch',
  'reboot',
  'setup',
  // These modules set facts, and later tasks may read them under names that are not visible here.
  'getent',
  'package_facts',
  'service_facts',
  'wait_for_connection',
]);

/** Modules whose commands run in order with the changes of a group. */
const pipelined = new Set(['command', 'shell']);

const isCommand = ({ module }: Task): boolean => pipelined.has(module.name) || module.bridged !== undefined;

/**
 * Splits entries into units. Blocks without rescue, always or rolling only pass on keywords, so their entries are
 * inlined.
 */
export function groupEntries(entries: readonly Entry[], grouping: Grouping): readonly Unit[] {
  const units: Unit[] = [];
  let open: OpenGroup | undefined;
  const close = (): void => {
    if (open !== undefined) units.push({ kind: 'group', tasks: open.tasks });
    open = undefined;
  };
  for (const entry of flatten(entries)) {
    if (entry.kind !== 'block' && !grouping.selected(entry)) continue;
    if (entry.kind !== 'task') {
      close();
      units.push(entry.kind === 'block' ? { kind: 'block', block: entry } : { kind: 'include', include: entry });
      continue;
    }
    if (open !== undefined && grouping.fuse && joins(open, entry, grouping)) open.tasks.push(entry);
    else {
      close();
      open = { tasks: [entry], defined: new Set(), definesAnything: false };
    }
    const defined = definedBy(entry);
    if (defined === 'anything') open.definesAnything = true;
    else for (const name of defined) open.defined.add(name);
    if (!fusable(entry, grouping)) close();
  }
  close();
  return units;
}

function flatten(entries: readonly Entry[]): readonly Entry[] {
  return entries.flatMap((entry) => (entry.kind === 'block' && isInlined(entry) ? flatten(entry.entries) : [entry]));
}

/** Returns whether the entries of a block run like those around it. */
export function isInlined({ rescue, always, rolling }: Block): boolean {
  return rescue.length === 0 && always.length === 0 && rolling === undefined;
}

/** Returns whether a task can be grouped with others. */
function fusable(task: Task, { reads }: Grouping): boolean {
  const { keywords } = task;
  return (
    (task.module.fuses === true || isCommand(task) || isAlwaysChecked(task)) &&
    !flow.has(task.module.name) &&
    keywords.delegateTo === undefined &&
    keywords.runOnce === undefined &&
    keywords.throttle === undefined &&
    // Other hosts may go on after a fatal error if their tasks change nothing.
    (keywords.anyErrorsFatal === undefined || (isAlwaysChecked(task) && keywords.ignoreErrors === undefined)) &&
    keywords.timeout === undefined &&
    task.async === undefined &&
    task.until.length === 0 &&
    task.retries === undefined &&
    !readsItself(task, reads) &&
    task.loop?.control.pause === undefined &&
    (task.loop?.control.breakWhen ?? []).length === 0 &&
    // Conditions on the result must be evaluated before the next task is sent.
    (task.changedWhen ?? []).every(isLiteral) &&
    (task.failedWhen === undefined || task.failedWhen.every(isFalse))
  );
}

/** Returns whether a task has a literal `check_mode: true`. It sends no change then, whatever its module is. */
function isAlwaysChecked({ keywords: { checkMode } }: Task): boolean {
  return checkMode !== undefined && constantOf(checkMode) === true;
}

function joins({ tasks: [first], defined, definesAnything }: OpenGroup, task: Task, grouping: Grouping): boolean {
  if (!fusable(task, grouping) || !sameShell(first, task)) return false;
  if (!sameTerm(first.keywords.anyErrorsFatal, task.keywords.anyErrorsFatal)) return false;
  if (task.role !== first.role && (grouping.isRepeated(first.role) || grouping.isRepeated(task.role))) return false;
  const reads = grouping.reads(task);
  // Hosts that fail in the group leave the play. A lookup may read a file that the group creates, and the time passes while
  // the group runs.
  if (reads.hosts || reads.lookups || definesAnything) return false;
  return reads.anything ? defined.size === 0 : [...reads.names].every((name) => !defined.has(name));
}

/** Returns the variables that a task sets. */
function definedBy(task: Task): readonly string[] | 'anything' {
  const names = task.register === undefined ? [] : [task.register];
  if (task.module.bridged?.setsFacts === true) return 'anything';
  if (task.module.name !== 'set_fact') return names;
  if (task.args.kind === 'dynamic') return 'anything';
  const keys = [...task.args.entries.keys()];
  // Variables such as ansible_become_user change the connection itself.
  return keys.some((key) => key.includes('{{') || key.startsWith('ansible_')) ? 'anything' : [...names, ...keys];
}

/** Returns whether two tasks use the same shell. */
function sameShell({ keywords: a }: Task, { keywords: b }: Task): boolean {
  return (
    sameTerm(a.become, b.become) &&
    sameTerm(a.becomeUser, b.becomeUser) &&
    sameTerm(a.becomeMethod, b.becomeMethod) &&
    sameTerm(a.remoteUser, b.remoteUser) &&
    sameTerm(a.connection, b.connection) &&
    sameTerm(a.port, b.port) &&
    sameTerm(a.checkMode, b.checkMode) &&
    a.environment.length === b.environment.length &&
    a.environment.every((term, index) => sameTerm(term, b.environment[index]))
  );
}

/** Returns whether two terms certainly have the same value: an inherited one is the same object, and literals are compared. */
function sameTerm(one: Term | undefined, other: Term | undefined): boolean {
  return one === other || (one?.kind === 'constant' && other?.kind === 'constant' && one.value === other.value);
}

/** Returns whether an expression is the literal `false` or `no`. */
export function isFalse(expression: Expression): boolean {
  return isLiteral(expression) && /^(false|no)$/i.test(expression.text.trim());
}

/** Returns whether an expression reads nothing, such as `true` or `false`. */
function isLiteral(expression: Expression): boolean {
  return expression.names.variables.length === 0 && !expression.names.computed && !expression.names.lookups;
}
