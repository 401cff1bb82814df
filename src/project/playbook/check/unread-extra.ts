import { didYouMean } from '../../../core/suggest.ts';
import { everyLayer, isBuiltIn } from './sources.ts';
import type { PlayScope, World } from './world.ts';

/**
 * Warns about a variable on the command line that no file mentions: a misspelt one would have no effect. Where files are
 * chosen during the run, one of them may read it, and only a name that is like another one is reported.
 */
export function checkUnreadExtra(
  { loading, open }: World,
  scopes: readonly PlayScope[],
  texts: ReadonlyMap<string, string>,
  settings: ReadonlySet<string>,
): void {
  const { inventory, extraVars = new Map() } = loading.options;
  const given = [...extraVars].filter(
    ([name, { term }]) => term.at.source.path === '-e' && !isBuiltIn(name) && !settings.has(name),
  );
  if (given.length === 0 || scopes.length === 0) return;
  const layers = inventory === undefined ? [] : [...everyLayer(inventory)];
  const ofInventory = layers.flatMap((layer) => [...layer.values()].map(({ term }) => term.at.source.text));
  const all = [...new Set([...texts.values(), ...ofInventory])];
  const unread = given.filter(([name]) => !name.startsWith('ansible_') && !all.some((text) => mentions(text, name)));
  if (unread.length === 0) return;
  const known = new Set([
    ...settings,
    ...scopes.flatMap(({ sources, play }) => [
      ...sources.keys(),
      ...[play, ...play.roles].flatMap(({ varsSchema }) => [...(varsSchema?.options.keys() ?? [])]),
    ]),
    ...layers.flatMap((layer) => [...layer.keys()]),
  ]);
  for (const [name, { term }] of unread) {
    const near = didYouMean(
      name,
      [...known].filter((other) => !extraVars.has(other)),
    );
    if (near === undefined && (open || loading.gaps.size > 0)) continue;
    const { source } = term.at;
    const start = Math.max(0, source.text.lastIndexOf(name, term.at.start));
    const at = { source, start, end: start + name.length };
    loading.report.warning('playbook/unread-variable', at, `Nothing reads the variable "${name}"`, near);
  }
}

/** Splits only texts that contain the name at all, because a project may have thousands of files. */
function mentions(text: string, name: string): boolean {
  return text.includes(name) && [...text.matchAll(/[A-Za-z_]\w*/g)].some(([word]) => word === name);
}
