import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import type { LabGroup } from '../../src/lab/shape.ts';
import type { TestLab } from './lab.ts';

const Vars = z.record(z.string(), z.json());
const Inventory = z.object({ all: z.object({ vars: Vars }) });

/** The hosts of an inventory's groups. */
export interface Hosts {
  readonly control: readonly string[];
  readonly workers: readonly string[];
}

/** Returns the variables of all hosts of a lab: those of its inventory, and those that only a lab needs. */
export function varsOf(lab: TestLab): z.infer<typeof Vars> {
  const { all } = Inventory.parse(parse(readFileSync(lab.inventory, 'utf8')));
  return { ...all.vars, ...Vars.parse(parse(readFileSync(lab.vars, 'utf8'))) };
}

/** Returns the lab's inventory and its variables as one text, with all its nodes or with these. */
export function inventoryOf(lab: TestLab, hosts?: Hosts): string {
  const members = (of: LabGroup): readonly string[] =>
    lab.hosts.filter((one) => one.group === of).map((one) => one.name);
  const { control, workers } = hosts ?? { control: members('control_plane'), workers: members('workers') };
  const group = (names: readonly string[]): object => ({
    hosts: Object.fromEntries(
      names.map((name) => [name, { ansible_host: lab.hosts.find((one) => one.name === name)?.address }]),
    ),
  });
  return JSON.stringify({ all: { vars: varsOf(lab) }, control_plane: group(control), workers: group(workers) });
}
