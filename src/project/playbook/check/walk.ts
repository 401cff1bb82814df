import type { Diagnostic } from '../../../core/diagnostic.ts';
import { limits } from '../../../core/limits.ts';
import { perKey } from '../../../core/memo.ts';
import type { Term } from '../../../language/vars/term.ts';
import { type IncludedRole, type IncludedTasks, roleOf, tasksOf } from '../load-include.ts';
import type { Loading } from '../loading.ts';
import { createReport } from '../read/report.ts';
import { literalOfTerm } from '../read/text.ts';
import type { Entry, Include, Task } from '../tree.ts';
import { type Inside, outside } from './inside.ts';
import { literalTargets, type Target } from './targets.ts';

/** Callbacks for the entries of a play, called in the order the entries run. */
export interface Visitor {
  readonly task: (task: Task, inside: Inside) => void;
  /** Returns the targets of an include, or `undefined` if they are known only at run time. */
  readonly targets: (include: Include, inside: Inside) => readonly Target[] | undefined;
  /**
   * Called before the included entries are visited. `brought` is absent if the targets are known only at run time.
   * Returns the context for the included entries.
   */
  readonly include: (include: Include, inside: Inside, brought: readonly Brought[] | undefined) => Inside;
}

/** The result of reading one target. */
export interface Brought {
  readonly target: Target;
  /** Absent if the target cannot be read. */
  readonly contents: Contents | undefined;
  readonly found: readonly Diagnostic[];
}

export type Contents = IncludedTasks | IncludedRole;

/** Reads the targets of includes, each one once. The caller reports the findings. */
export interface Expander {
  /** Returns the results in the order of the targets. */
  readonly read: (include: Include, targets: readonly Target[]) => readonly Brought[];
}

/** Returns the contents of all targets, or `undefined` if one of them cannot be read or is known only at run time. */
export function contentsOf(brought: readonly Brought[] | undefined): readonly Contents[] | undefined {
  const contents = brought?.flatMap((one) => one.contents ?? []);
  return contents?.length === brought?.length ? contents : undefined;
}

export function createExpander(loading: Loading): Expander {
  const readerOf = perKey((include: Include) =>
    perKey((name: string) => {
      const report = createReport();
      return { contents: readOne({ ...loading, report }, include, name), found: report.all() };
    }),
  );
  return { read: (include, targets) => targets.map((target) => ({ target, ...readerOf(include)(target.name) })) };
}

function fromTerms(include: Include): readonly (Term | undefined)[] {
  return [include.tasksFrom, include.varsFrom, include.defaultsFrom, include.handlersFrom];
}

/** Returns `tasks_from` or a similar argument of include_role, if it is computed. */
export function computedFrom(include: Include): Term | undefined {
  return fromTerms(include).find((term) => term !== undefined && literalOfTerm(term) === undefined);
}

function readOne(loading: Loading, include: Include, target: string): Contents | undefined {
  if (include.what === 'tasks') return tasksOf(loading, target, include);
  if (computedFrom(include) !== undefined) return undefined;
  const [tasks, vars, defaults, handlers] = fromTerms(include).map(literalOfTerm);
  return roleOf(loading, target, include, { tasks, vars, defaults, handlers });
}

/**
 * Visits tasks and includes in the order they run, and the contents of literal includes in their place. An include that
 * contains itself, or lies so deep in blocks that the stack could overflow, is visited but not entered.
 */
export function walk(
  entries: readonly Entry[],
  visitor: Visitor,
  expander: Expander,
  inside: Inside,
  trail: readonly string[] = [],
): void {
  for (const entry of entries) {
    if (entry.kind === 'task') visitor.task(entry, inside);
    else if (entry.kind === 'block') {
      const inBlock = [...trail, 'block'];
      walk(
        entry.entries,
        visitor,
        expander,
        entry.rescue.length === 0 ? inside : { ...inside, isRescued: true },
        inBlock,
      );
      walk(entry.rescue, visitor, expander, { ...inside, isLedTo: () => 'perhaps' }, inBlock);
      walk(entry.always, visitor, expander, inside, inBlock);
    } else enter(entry, visitor, expander, inside, trail);
  }
}

function enter(include: Include, visitor: Visitor, expander: Expander, inside: Inside, trail: readonly string[]): void {
  const targets = visitor.targets(include, inside);
  const names = targets?.map((target) => target.name).join(' ');
  const key = `${include.what} ${names} ${literalOfTerm(include.tasksFrom)} ${include.role?.path} ${include.file}`;
  const isLeftToRun = trail.includes(key) || trail.length > limits.includeDepth + limits.importDepth;
  const brought = isLeftToRun ? [] : targets === undefined ? undefined : expander.read(include, targets);
  const inner = visitor.include(include, inside, brought);
  if (contentsOf(brought) === undefined) return;
  for (const { target, contents } of brought ?? [])
    walk(contents?.entries ?? [], visitor, expander, choosing(inner, include, target), [...trail, key]);
}

/** Narrows a context to the hosts on which an include chooses this target. */
export function choosing<T extends Inside>(inside: T, include: Include, { chosenBy, name }: Target): T {
  if (chosenBy === undefined) return inside;
  return { ...inside, choices: [...inside.choices, { include, formula: chosenBy, value: name }] };
}

/**
 * Returns every task that may run below the given entries, in no particular order. `met` is called for each include
 * with the contents it adds.
 */
export function tasksBelow(
  entries: readonly Entry[],
  expander: Expander,
  met?: (include: Include, brought: readonly Brought[]) => void,
): readonly Task[] {
  const found: Task[] = [];
  const visitor: Visitor = {
    task: (task) => found.push(task),
    targets: literalTargets,
    include: (include, inside, brought) => {
      met?.(include, brought ?? []);
      return inside;
    },
  };
  walk(entries, visitor, expander, outside);
  return found;
}
