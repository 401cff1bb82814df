import type { Diagnostic } from '../../../core/diagnostic.ts';
import { createLoading, type LoadOptions } from '../loading.ts';
import { entryName, isSelected, leaves, type TagChoice, tasksBefore } from '../select.ts';
import type { Entry, Include, Play, Playbook, Task } from '../tree.ts';
import { checkPlay } from './check.ts';
import { createTools } from './tools.ts';
import { define } from './definitions.ts';
import { tasksBelow } from './walk.ts';
import { createPlayScope, createWorld } from './world.ts';

/** Finds variables that a run reads although `--start-at-task` skips the tasks that set them. */
export function checkStart(
  playbooks: readonly Playbook[],
  startAtTask: string,
  options: LoadOptions,
  tags: TagChoice,
): readonly Diagnostic[] {
  const before = tasksBefore(playbooks, startAtTask);
  const loading = createLoading(options);
  const tools = createTools(loading);
  const plays = playbooks.flatMap((playbook) => playbook.plays);
  const setters = new Map<string, string>();
  const skippedWorld = createWorld(loading);
  for (const play of plays) {
    const scope = createPlayScope(skippedWorld, play);
    const entries = play.sections.flatMap((section) => leaves(section.entries)).filter(({ id }) => before.has(id));
    for (const task of tasksBelow(entries, tools.expander)) {
      define(scope, task);
      for (const name of skippedWorld.global.keys()) if (!setters.has(name)) setters.set(name, entryName(task));
    }
  }
  const world = createWorld(loading, setters);
  for (const play of plays) {
    const left = remaining(play, (entry) => !before.has(entry.id) && isSelected(entry.keywords.tags, tags));
    if (left.sections.some((section) => section.entries.length > 0)) checkPlay(world, tools, left);
  }
  const found = loading.report.all().filter(({ code }) => code === 'playbook/skipped-variable');
  // Many tasks may read the same variable. The first place is enough, and one that certainly fails the best.
  const sorted = found.toSorted((one, other) => Number(other.severity === 'error') - Number(one.severity === 'error'));
  const distinct = sorted.filter((one, at) => sorted.findIndex(({ message }) => message === one.message) === at);
  // Which tasks of an include the tags select is known only when it runs.
  const isCertain = tags.only.length === 0 && tags.skip.length === 0;
  return isCertain ? distinct : distinct.map((one) => ({ ...one, severity: 'warning' }));
}

/**
 * Returns the play with the entries that still run. Leaves out the handlers, because a skipped task may be the only one that
 * notifies them.
 */
function remaining(play: Play, runs: (entry: Task | Include) => boolean): Play {
  const left = (entries: readonly Entry[]): readonly Entry[] =>
    entries.flatMap((entry): readonly Entry[] => {
      if (entry.kind !== 'block') return runs(entry) ? [entry] : [];
      return [{ ...entry, entries: left(entry.entries), rescue: left(entry.rescue), always: left(entry.always) }];
    });
  const sections = play.sections.map((section) => ({ ...section, entries: left(section.entries) }));
  return { ...play, sections, handlers: [] };
}
