import { accessSync, constants, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { extensionOf, hasAddedTxt, misnamed, withLowerExtension } from '../../core/file-names.ts';
import { messageOf } from '../../core/result.ts';
import { beginningOf, kindOf, meantPath, shownPath, startOf } from './text.ts';

/** One source of hosts, parsed from an `-i` option. */
export type InventorySource =
  | { readonly kind: 'list'; readonly text: string }
  | { readonly kind: 'program'; readonly path: string }
  | { readonly kind: 'file'; readonly path: string };

/** Lists the sources of one `-i`. A folder stands for all files below it, sorted by name. */
export function sourcesOf(given: string, report: (diagnostic: Diagnostic) => void): readonly InventorySource[] {
  const path = resolve(given);
  const at = { source: { path: '-i', text: given }, start: 0, end: given.length };
  // Usually an unset variable of a script. All files below the folder would be read as inventories.
  if (given.trim() === '' || path === '/') {
    const message = given.trim() === '' ? 'The name of the inventory is empty' : 'The inventory is the root folder';
    report({ code: 'inventory/not-found', severity: 'error', message, at, help: 'Name a file, or a folder of them' });
    return [];
  }
  const kind = kindOf(path);
  if (kind === 'file') return [fileSource(path)];
  if (kind === 'folder') return inFolder(path, report);
  if (given.includes(',')) return [{ kind: 'list', text: given }];
  report({
    code: 'inventory/not-found',
    severity: 'error',
    message: `The inventory "${shownPath(path)}" is not there`,
    at,
    help: meantPath(path) ?? `For a host of this name write "${given},"`,
  });
  return [];
}

/**
 * Files that Ansible ignores in inventory folders, such as backups and notes. hlb also ignores `.db` and `.age`: its playbooks save the
 * snapshots of etcd beside the inventory, and an error would quote their Secrets.
 */
const ignored =
  /^\.|^(?:host_vars|group_vars|vars_plugins)$|(?:\.pyc|\.pyo|\.swp|\.bak|~|\.rpm|\.md|\.txt|\.rst|\.orig|\.cfg|\.retry|\.db|\.age)$/;

function inFolder(path: string, report: (diagnostic: Diagnostic) => void): readonly InventorySource[] {
  return listFolder(path, report).flatMap((name) => {
    const below = join(path, name);
    if (hasAddedTxt(name)) report(misnamed(shownPath(below)));
    if (ignored.test(withLowerExtension(name))) return [];
    if (kindOf(below) === 'folder') return inFolder(below, report);
    const source = fileSource(below);
    // Settings such as "kube_vip_manifest" name documents of Kubernetes beside the inventory.
    return source.kind === 'file' && /^apiVersion: +["']?\w/m.test(beginningOf(below, 4096).toString()) ? [] : [source];
  });
}

/** Returns the names in a folder in the order of Python's `sorted`. */
export function listFolder(path: string, report: (diagnostic: Diagnostic) => void): readonly string[] {
  try {
    return readdirSync(path).sort((a, b) => (a < b ? -1 : 1));
  } catch (error) {
    const message = `Cannot read the folder "${shownPath(path)}": ${messageOf(error)}`;
    report({ code: 'inventory/unreadable', severity: 'error', message, at: startOf(path) });
    return [];
  }
}

/**
 * Classifies a file. A program must be executable and either begin with `#!` or be binary. An executable text file
 * without `#!` is read as an inventory.
 */
function fileSource(path: string): InventorySource {
  const start = beginningOf(path, 512);
  const isProgram = start.subarray(0, 2).toString('latin1') === '#!' || start.includes(0);
  return { kind: isProgram && isExecutable(path) ? 'program' : 'file', path };
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns true if a file can be YAML by its name. As in Ansible, a file without an extension can be YAML. */
export function mayBeYaml(path: string): boolean {
  return ['', '.yml', '.yaml', '.json'].includes(extensionOf(path));
}
