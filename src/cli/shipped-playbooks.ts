import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Output } from '../system/system.ts';

export const shippedFolder = fileURLToPath(new URL('../../playbooks', import.meta.url));

/** A playbook that is part of hlb. */
interface ShippedPlaybook {
  readonly name: string;
  /** The first sentence of the comment in the playbook. */
  readonly summary: string;
}

export function shippedPlaybooks(): readonly ShippedPlaybook[] {
  return readdirSync(shippedFolder)
    .filter((name) => name.endsWith('.yml'))
    .sort()
    .map((name) => ({ name, summary: summaryOf(readFileSync(join(shippedFolder, name), 'utf8')) }));
}

function summaryOf(text: string): string {
  const comment = /^(?:# yaml-language-server.*\n)?((?:# .*\n)+)/.exec(text)?.[1] ?? '';
  const line = comment.replaceAll(/^# /gm, '').replaceAll('\n', ' ').trim();
  return /^.*?\.(?=\s|$)/.exec(line)?.[0] ?? line;
}

/**
 * Returns the path of the shipped playbook that a name means, with or without "playbooks/" before it; undefined if there
 * is a local file or no such playbook.
 */
function shippedPath(path: string): string | undefined {
  if (isAbsolute(path) || existsSync(path)) return undefined;
  const name = path.replace(/^(\.\/)?playbooks\//, '');
  const shipped = join(shippedFolder, name);
  return name.includes('/') || !name.endsWith('.yml') || !existsSync(shipped) ? undefined : shipped;
}

/** Returns the local playbook of this name, or the shipped one if there is no local file. */
export const localOrShipped = (path: string): string => shippedPath(path) ?? path;

/**
 * Replaces names of shipped playbooks by their paths. Prints a note for each replacement, since the operator may have
 * meant a file in another folder.
 */
export function withShippedPlaybooks(
  paths: readonly string[],
  err: Output,
  texts: ReadonlyMap<string, string>,
): readonly string[] {
  return paths.map((path) => {
    const shipped = texts.has(path) ? undefined : shippedPath(path);
    if (shipped === undefined) return path;
    err.write(`There is no ${path} here, so hlb uses its own: ${shipped}\n`);
    return shipped;
  });
}

/** Returns a playbook with the playbooks that it imports and their roles, as paths relative to `shippedFolder`. */
export function partsOfShipped(name: string): readonly string[] {
  const roles = readdirSync(join(shippedFolder, 'roles'));
  const parts = new Set<string>();
  const visit = (part: string): void => {
    if (parts.has(part)) return;
    parts.add(part);
    const text = textsBelow(join(shippedFolder, part));
    for (const [, playbook = ''] of text.matchAll(/import_playbook: *(\S+)$/gm)) visit(playbook);
    // A role appears in a list of roles, after "role:" or "name:", or in the path of one of its files.
    for (const [, word = ''] of text.matchAll(/(?:^\s*- (?:(?:role|name): )?|\brole: |\bname: |\broles\/)([\w-]+)/gm))
      if (roles.includes(word)) visit(`roles/${word}`);
  };
  visit(name);
  return [...parts];
}

function textsBelow(path: string): string {
  if (!statSync(path).isDirectory()) return readFileSync(path, 'utf8');
  return readdirSync(path)
    .map((name) => textsBelow(join(path, name)))
    .join('\n');
}
