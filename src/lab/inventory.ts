import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { inventoryText, loginAs, type NewHost } from '../project/inventory/new-inventory.ts';
import { put } from './files.ts';
import { problem } from './problem.ts';
import type { LabGroup, LabHost } from './shape.ts';

/** Returns the path of a lab's inventory in the project. The lab named "lab" has the short folder `inventory/lab`. */
export function inventoryPath(project: string, name: string): string {
  return join(project, 'inventory', name === 'lab' ? 'lab' : `lab-${name}`, 'inventory.yml');
}

/** Returns the path of the file with the variables that only a lab needs. */
export const varsPath = (inventory: string): string => join(dirname(inventory), 'group_vars/all/lab.yml');

const head = (name: string): string => `# Written by "hlb lab up" for the lab "${name}"`;

/** Returns true if this lab wrote the file of variables beside an inventory. */
function isOwn(path: string, name: string): boolean {
  return existsSync(varsPath(path)) && readFileSync(varsPath(path), 'utf8').startsWith(head(name));
}

export interface InventoryInput {
  readonly name: string;
  readonly hosts: readonly LabHost[];
  readonly user: string;
  /** Returns how SSH reaches a host, if not at its own address with the key in `vars`. */
  readonly access?: (host: LabHost) => Omit<NewHost, 'name'>;
  /** The variables that only a lab needs. */
  readonly vars: object;
}

/**
 * Writes the inventory as `hlb init` does, and one file with the lab's variables. An existing file of variables stays, since
 * the user changes the version there after an upgrade.
 */
export function writeInventory(path: string, { name, hosts, user, access, vars }: InventoryInput): void {
  const members = (group: LabGroup): readonly NewHost[] =>
    hosts
      .filter((host) => host.group === group)
      .map((host) => ({ name: host.name, address: host.address, ...access?.(host) }));
  const groups = {
    controlPlanes: members('control_plane'),
    workers: members('workers'),
    balancers: members('balancers'),
  };
  if (!isOwn(path, name)) {
    const taken = [path, varsPath(path)].find((file) => existsSync(file));
    if (taken !== undefined)
      throw problem(
        'lab/inventory-taken',
        `Expected to write "${taken}", but a lab did not write it, or its first line was changed`,
        `Move "${dirname(path)}" away, then run "hlb lab up" again`,
      );
    const advice = '# To use these hosts in a project of "hlb init", copy this file to its group_vars/all/.';
    put(
      '',
      varsPath(path),
      `${head(name)}; "hlb lab down" removes it.\n${advice}\n${stringify(vars, { lineWidth: 0 })}`,
    );
  }
  put('', path, inventoryText(name, { ...groups, connection: loginAs(user) }));
}

/** Removes the two files if the lab wrote them, and the folders that are empty then. Files of the user stay. */
export function removeInventory(path: string, name: string): void {
  if (!isOwn(path, name)) return;
  const vars = varsPath(path);
  for (const file of [path, vars]) rmSync(file, { force: true });
  for (const dir of [dirname(vars), dirname(dirname(vars)), dirname(path)])
    if (readdirSync(dir).length === 0) rmdirSync(dir);
}
