import type { Term } from '../../language/vars/term.ts';
import { literalOfTerm } from './read/text.ts';
import type { Entry, Include, Play, Playbook, Task } from './tree.ts';

/** The values of `--tags` and `--skip-tags`. An empty `only` selects all tasks. */
export interface TagChoice {
  readonly only: readonly string[];
  readonly skip: readonly string[];
}

/**
 * Applies Ansible's rules for tags. `always` runs unless it is skipped by name (`--skip-tags always`). `never` runs
 * only if one of the entry's tags is requested by name. `tagged`, `untagged` and `all` are special words. See
 * https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_tags.html
 */
export function isSelected(tags: readonly string[], choice: TagChoice): boolean {
  const own = tags.length === 0 ? ['untagged'] : tags;
  return isAskedFor(own, choice.only) && !isSkipped(own, choice.skip);
}

function isAskedFor(own: readonly string[], only: readonly string[]): boolean {
  const wanted = only.length === 0 ? ['all'] : only;
  if (own.includes('always') || own.some((tag) => wanted.includes(tag))) return true;
  if (own.includes('never')) return false;
  return wanted.includes('all') || (wanted.includes('tagged') && !own.includes('untagged'));
}

function isSkipped(own: readonly string[], skip: readonly string[]): boolean {
  if (skip.includes('all')) return !own.includes('always') || skip.includes('always');
  return own.some((tag) => skip.includes(tag)) || (skip.includes('tagged') && !own.includes('untagged'));
}

/** A task or include in the output of `--list-tasks`. */
export interface ListedTask {
  readonly name: string;
  readonly tags: readonly string[];
  readonly role?: string;
}

export interface ListedPlay {
  readonly play: Play;
  readonly name: string;
  readonly tasks: readonly ListedTask[];
}

/** Lists the selected tasks in order. Tasks of dynamic includes are not known yet and are missing. */
export function listTasks(playbook: Playbook, choice: TagChoice): readonly ListedPlay[] {
  return playbook.plays.map((play) => ({
    play,
    name: termText(play.name) ?? termText(play.hosts) ?? '',
    tasks: play.sections
      .flatMap((section) => leaves(section.entries))
      .filter((entry) => isSelected(entry.keywords.tags, choice))
      .map((entry) => ({
        name: entryName(entry),
        tags: entry.keywords.tags,
        ...(entry.role === undefined ? {} : { role: entry.role.name }),
      })),
  }));
}

/** Returns the tasks and includes of a list, including those in blocks, in the order they are written. */
export function leaves(entries: readonly Entry[]): readonly (Task | Include)[] {
  return entries.flatMap((entry) =>
    entry.kind === 'block' ? leaves([...entry.entries, ...entry.rescue, ...entry.always]) : [entry],
  );
}

/** Returns the name of a task for `--list-tasks` and `--start-at-task`. Templates stay as written. */
export function entryName(entry: Task | Include): string {
  const own = termText(entry.name);
  if (own !== undefined) return own;
  if (entry.kind === 'task') return entry.action;
  return entry.what === 'role'
    ? `include_role : ${termText(entry.target) ?? ''}`
    : `include_tasks ${termText(entry.target) ?? ''}`;
}

/**
 * Returns the id of the first task that matches `--start-at-task`: its name, `role : name`, or a pattern with `*` and
 * `?`. Returns `undefined` if no static task matches.
 */
export function startTask(playbooks: readonly Playbook[], name: string): string | undefined {
  const pattern = new RegExp(
    `^${name
      .replace(/[.+^${}()|[\]\\]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.')}$`,
  );
  const all = playbooks
    .flatMap((playbook) => playbook.plays)
    .flatMap((play) => play.sections)
    .flatMap((section) => leaves(section.entries));
  const names = (entry: Task | Include): readonly string[] => {
    const own = entryName(entry);
    return entry.role === undefined ? [own] : [own, `${entry.role.name} : ${own}`];
  };
  return all.find((entry) => names(entry).some((one) => one === name || pattern.test(one)))?.id;
}

/**
 * Returns the ids of all entries before the task of `--start-at-task`, including the gather-facts tasks of earlier
 * plays.
 */
export function tasksBefore(playbooks: readonly Playbook[], name: string): ReadonlySet<string> {
  const start = startTask(playbooks, name);
  const ids = playbooks
    .flatMap((playbook) => playbook.plays)
    .flatMap((play) => [
      gatherId(play),
      ...leaves(play.sections.flatMap((section) => section.entries)).map(({ id }) => id),
    ]);
  const before = new Set(ids.slice(0, start === undefined ? 0 : ids.indexOf(start)));
  // The play that contains the start task still gathers facts.
  for (const play of playbooks.flatMap((playbook) => playbook.plays)) {
    if (start?.startsWith(`${play.id}/`) === true) before.delete(gatherId(play));
  }
  return before;
}

/** Returns the id of the task that gathers a play's facts. */
export function gatherId(play: Pick<Play, 'id'>): string {
  return `${play.id}#gather_facts`;
}

function termText(term: Term | undefined): string | undefined {
  if (term?.kind === 'template') return term.template.text;
  if (term?.kind === 'list') return term.items.map(termText).join(',');
  return literalOfTerm(term);
}
