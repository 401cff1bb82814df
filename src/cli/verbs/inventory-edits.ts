import { isMap, isNode, isScalar, parseDocument, visit } from 'yaml';
import { painter } from '../../core/paint.ts';
import { hostLayers } from '../../project/inventory/layers.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { sourcesOf } from '../../project/inventory/sources.ts';
import { localFiles } from '../../system/files.ts';
import { createAsk } from '../../system/prompt.ts';
import type { System } from '../../system/system.ts';
import { constantOf } from '../../language/vars/constant.ts';
import { replaceFile } from '../../language/vault/replace-file.ts';
import type { Input } from '../input/load.ts';
import type { PlayOptions } from '../play/options.ts';

/** What the inventory must say after a verb, so that the next `hlb apply` undoes nothing. */
export interface Edit {
  /** An imperative sentence without its full stop. */
  readonly task: string;
  readonly paths: readonly string[];
  readonly rewrite: (text: string) => string;
  readonly isDone: (inventory: Inventory) => boolean;
  /** A sentence about what the edit leaves to the operator. */
  readonly note?: string;
}

/** Returns the definitions that are in effect for some host. One that is always overridden may be shared with other clusters. */
const versionsIn = (inventory: Inventory) => [
  ...new Set(
    [...inventory.hosts.keys()].flatMap((host) =>
      hostLayers(inventory, host)
        .flatMap((one) => one.get('kubernetes_version')?.term ?? [])
        .slice(-1),
    ),
  ),
];

export const withVersion = (inventory: Inventory, version: string): Edit => ({
  task: `Set kubernetes_version to ${version}`,
  paths: versionsIn(inventory).map(({ at }) => at.source.path),
  rewrite: (text) =>
    text.replace(/v?\d+\.\d+\.\d+[\w.+-]*/g, (found, offset: number) =>
      versionsIn(inventory).some(({ at }) => at.source.text === text && at.start <= offset && offset < at.end)
        ? version
        : found,
    ),
  isDone: (after) => versionsIn(after).length > 0 && versionsIn(after).every((term) => constantOf(term) === version),
});

export function withoutHosts(inventory: Inventory, names: readonly string[]): Edit {
  const staying = [...inventory.hosts.keys()].filter((name) => !names.includes(name));
  const ownFiles = names
    .flatMap((name) => inventory.hosts.get(name)?.vars ?? [])
    .flatMap((layer) => [...layer.values()].map(({ term }) => term.at.source.path))
    .filter((path) => /(^|\/)host_vars\//.test(path));
  return {
    ...(ownFiles.length > 0 && {
      note: `The variables in ${[...new Set(ownFiles)].join(', ')} remain, and would apply to a new host of the same name. Delete them if you no longer need them.`,
    }),
    task: `Remove ${names.join(', ')}`,
    paths: inventory.sources
      .flatMap((path) => sourcesOf(path, () => {}))
      .flatMap((source) => (source.kind === 'file' ? source.path : [])),
    rewrite: (text) => withoutEntries(text, names),
    isDone: (after) => [...after.hosts.keys()].join() === staying.join(),
  };
}

/** Cuts ranges out of the text, because printing the document again would change its layout. */
function withoutEntries(text: string, names: readonly string[]): string {
  const document = parseDocument(text);
  // An INI file begins the line of a host with its name.
  if (document.errors.length > 0 || !isMap(document.contents))
    return text.replace(/^ *(\S+).*\n?/gm, (line, name: string) => (names.includes(name) ? '' : line));
  const cuts: (readonly [number, number])[] = [];
  visit(document, {
    Pair: (_, { key, value: hosts }) => {
      if (!isScalar(key) || key.value === 'vars') return visit.SKIP;
      if (key.value !== 'hosts' || !isMap(hosts)) return undefined;
      for (const { key: name, value } of hosts.items) {
        if (!isScalar(name) || !name.range || !names.includes(String(name.value))) continue;
        const [start] = name.range;
        const end = text.slice(0, ((isNode(value) && value.range) || name.range)[1]).trimEnd().length;
        const rest = (hosts.flow ? /^:?\s*,? */ : /^.*\r?\n?/).exec(text.slice(end))?.[0] ?? '';
        cuts.push([hosts.flow ? start : text.lastIndexOf('\n', start) + 1, end + rest.length]);
      }
      return visit.SKIP;
    },
  });
  return cuts.reduceRight((left, [start, end]) => left.slice(0, start) + left.slice(end), text);
}

/** Asks, edits, and reads the inventory back. If it does not say what it should, the files get their old text again. */
export async function offerEdit(
  { task, paths, rewrite, isDone, note }: Edit,
  { inventory, readInventory }: Pick<Input, 'inventory' | 'readInventory'>,
  { yes, color }: Pick<PlayOptions, 'yes' | 'color'>,
  system: System,
): Promise<void> {
  if (isDone(inventory)) return;
  if (note !== undefined) system.err.write(`${note}\n`);
  const files = [...new Set(paths)]
    .flatMap((path) => [localFiles.readFile(path) ?? []].flat().map((text) => ({ path, text })))
    .filter(({ text }) => rewrite(text) !== text);
  const names = files.map(({ path }) => path).join(', ');
  const answer = files.length === 0 ? 'no' : yes ? 'yes' : await createAsk(system)(`${task} in ${names}? [Y/n]`, true);
  if (/^(y|yes|)$/i.test(answer?.trim() ?? 'no')) {
    const written = files.filter(({ path, text }) => tryWrite(path, rewrite(text)));
    if (isDone(await readInventory())) return system.err.write(`Updated ${names}.\n`);
    for (const { path, text } of written) replaceFile(path, text);
  }
  const warning = painter(color && system.err.color)('yellow', 'warning:');
  system.err.write(
    `${warning} The inventory no longer describes the cluster. ${task} there before the next "hlb apply".\n`,
  );
}

/** The operation has succeeded, so a read-only checkout must not fail the command. */
function tryWrite(path: string, text: string): boolean {
  try {
    replaceFile(path, text);
    return true;
  } catch {
    return false;
  }
}
