import { createCache } from '../../../core/memo.ts';
import { oneSlipAway } from '../../../core/near.ts';
import type { Location } from '../../../core/source.ts';
import { placeOfKey } from './name-place.ts';
import { everyLayer, isBuiltIn, type Sources } from './sources.ts';
import type { World } from './world.ts';

/**
 * Warns about a variable that is set but never mentioned anywhere else, if its name is one typo away from another
 * variable. A misspelt override would otherwise have no effect and go unnoticed. Does nothing if any name might be
 * read.
 */
export function checkUnread(
  world: World,
  plays: readonly Sources[],
  texts: ReadonlyMap<string, string>,
  settings: ReadonlySet<string>,
): void {
  const { loading } = world;
  const { inventory } = loading.options;
  if (inventory === undefined || world.open || loading.gaps.size > 0) return;
  const places = new Map<string, Map<string, Location>>();
  const add = (name: string, at: Location | undefined): void => {
    if (at === undefined) return;
    const known = places.get(name) ?? new Map<string, Location>();
    places.set(name, known.set(`${at.source.path} ${at.start}`, at));
  };
  for (const sources of [...plays, world.global])
    for (const [name, found] of sources) for (const { at } of found) add(name, at);
  for (const layer of everyLayer(inventory)) for (const [name, { term }] of layer) add(name, term.at);
  const all = new Map(texts);
  for (const found of places.values()) for (const { source } of found.values()) all.set(source.path, source.text);
  const counts = countWords([...all.values()]);
  // Names in the same file are considered different on purpose, as are those that differ only in a number.
  const namesOutside = createCache<readonly string[]>(100);
  for (const [name, found] of places) {
    if (isBuiltIn(name) || settings.has(name) || (counts.get(name) ?? 0) > found.size) continue;
    const files = new Set([...found.values()].map(({ source }) => source.path));
    const others = namesOutside(JSON.stringify([...files]), () =>
      [...places].flatMap(([other, own]) =>
        [...own.values()].some(({ source }) => files.has(source.path)) ? [] : other,
      ),
    );
    const near = others.find((other) => oneSlipAway(name, [other]) !== undefined && !differOnlyInNumbers(name, other));
    const [at] = found.values();
    const meant = near === undefined ? undefined : places.get(near)?.values().next().value;
    if (near === undefined || at === undefined || meant === undefined) continue;
    loading.report.warning(
      'playbook/unread-variable',
      placeOfKey(name, at),
      `Nothing reads the variable "${name}", and there is one with nearly the same name`,
      `Did you mean "${near}"?`,
      [{ message: `"${near}" is set here`, at: placeOfKey(near, meant) }],
    );
  }
}

function differOnlyInNumbers(name: string, other: string): boolean {
  return name.replace(/\d+/g, '') === other.replace(/\d+/g, '');
}

function countWords(texts: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts)
    for (const word of text.match(/[A-Za-z_]\w*/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
