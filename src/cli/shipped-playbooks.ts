import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const shippedFolder = fileURLToPath(new URL('../../playbooks', import.meta.url));

export const isShipped = (path: string): boolean => resolve(path).startsWith(shippedFolder + sep);

/** A playbook that is part of hlb. */
export interface ShippedPlaybook {
  readonly name: string;
  /** The first sentence of the comment in the playbook. */
  readonly summary: string;
  readonly comment: string;
  readonly inputs: readonly { readonly name: string; readonly type: string; readonly description: string }[];
}

export function shippedPlaybooks(): readonly ShippedPlaybook[] {
  return readdirSync(shippedFolder)
    .filter((name) => name.endsWith('.yml'))
    .sort()
    .map(shippedPlaybook);
}

/** Reads the head of the file without the parser of YAML, which `hlb --help` does not load. A test compares the two. */
export function shippedPlaybook(name: string): ShippedPlaybook {
  const [head = ''] = readFileSync(join(shippedFolder, name), 'utf8').split(/^- name/m);
  const inputs = [...head.matchAll(/^ {6}(\w+): \{ (?:type: (\w+), )?description: "?(.*?)"? \}$/gm)];
  return {
    name,
    summary: summaryOf(head),
    comment: (head.match(/^#(?! yaml-language-server).*/gm) ?? []).map((line) => line.slice(2)).join('\n'),
    inputs: inputs.map(([, input = '', type = 'str', description = '']) => ({ name: input, type, description })),
  };
}

function summaryOf(text: string): string {
  const comment = /^(?:# yaml-language-server.*\n)?((?:# .*\n)+)/.exec(text)?.[1] ?? '';
  const line = comment.replaceAll(/^# /gm, '').replaceAll('\n', ' ').trim();
  return /^.*?\.(?=\s|$)/.exec(line)?.[0] ?? line;
}

/** Returns the local playbook of this name, or else the shipped one, with or without "playbooks/" before its name. */
export function localOrShipped(path: string): string {
  if (isAbsolute(path) || existsSync(path)) return path;
  const name = path.replace(/^(\.\/)?playbooks\//, '');
  const shipped = join(shippedFolder, name);
  return name.includes('/') || !name.endsWith('.yml') || !existsSync(shipped) ? path : shipped;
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
