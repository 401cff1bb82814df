import { resolve } from 'node:path';
import type { Inventory } from '../../project/inventory/model.ts';
import type { Input } from '../input/load.ts';
import type { PlayOptions } from '../play/options.ts';

/**
 * Returns digests of all files and options that determine what a run does, by path or option. `--resume` compares them with
 * those of the interrupted run.
 */
export function inputDigests(
  input: Pick<Input, 'inventory' | 'readTexts'>,
  options: Pick<PlayOptions, 'extraVars' | 'limit' | 'tags' | 'skipTags' | 'startAtTask'>,
  cwd: string,
  digest: (text: string) => string,
): Record<string, string> {
  const texts = new Map([...sourcesOf(input.inventory), ...input.readTexts]);
  const files = [...texts].map(([path, text]) => [resolve(cwd, path), digest(text)]);
  const { extraVars, limit, tags, skipTags, startAtTask } = options;
  const given = {
    '-e': extraVars,
    '--limit': limit,
    '--tags': tags,
    '--skip-tags': skipTags,
    '--start-at-task': startAtTask,
  };
  const others = Object.entries(given).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, digest(JSON.stringify(value))]],
  );
  const members = [...input.inventory.groups.values()].map(({ name, hosts, children }) => [name, hosts, children]);
  const inventory = ['the groups of the inventory', digest(JSON.stringify(members))];
  return Object.fromEntries([...files, ...others, inventory]);
}

/** Returns the names whose digests differ or exist on one side only. */
export function changedInputs(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): readonly string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(now)])]
    .filter((name) => before[name] !== now[name])
    .sort();
}

/** Returns the texts of the files that define the variables of the inventory, by path. */
function sourcesOf({ hosts, groups }: Inventory): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const { vars } of [...hosts.values(), ...groups.values()])
    for (const variables of vars)
      for (const { term } of variables.values()) texts.set(term.at.source.path, term.at.source.text);
  return texts;
}
