import { execFile } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { loadInventory } from '../../src/project/inventory/load.ts';
import { hostJson, inventoryGraph, inventoryJson } from '../../src/project/inventory/print.ts';
import type { RunProgram } from '../../src/project/inventory/program.ts';
import { ansibleAnswers } from '../rig/recordings.ts';
import { type InventoryCase, inventoryCases, refusedCases } from './inventory-cases.ts';
import { askAnsible } from './inventory-driver.ts';

const root = mkdtempSync(join(tmpdir(), 'hlb-inventory-'));
afterAll(() => rmSync(root, { recursive: true }));

const runProgram: RunProgram = (path, args) =>
  new Promise((resolve) => {
    execFile(path, [...args], (error, stdout, stderr) => resolve({ code: error === null ? 0 : 1, stdout, stderr }));
  });

function write(one: InventoryCase) {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, text] of Object.entries(one.files)) {
    const path = join(folder, name.replace(/!$/, ''));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    if (name.endsWith('!')) chmodSync(path, 0o755);
  }
  const sources = one.sources.map((source) => (source.includes(',') ? source : join(folder, source)));
  return {
    sources,
    playbookDir: one.playbookDir === undefined ? undefined : join(folder, one.playbookDir),
    hosts: one.hosts ?? [],
  };
}

const Refusal = z.object({ error: z.string() });
/** What `--list`, `--graph` and `--host` of each host printed. */
const Printed = z.array(z.union([z.string(), Refusal]));
const Answer = z.union([
  z.object({ list: z.unknown(), graph: z.string(), hosts: z.array(z.unknown()) }),
  z.literal('refused'),
]);

function answerOf(printed: z.output<typeof Printed>): z.output<typeof Answer> {
  if (typeof printed[0] === 'object') return 'refused';
  const [list = '', graph = '', ...hosts] = z.array(z.string()).parse(printed);
  return { list: withoutProfile(JSON.parse(list)), graph, hosts: hosts.map((text): unknown => JSON.parse(text)) };
}

const answerTo = await ansibleAnswers({
  name: 'inventories',
  cases: [...inventoryCases, ...refusedCases],
  question: ({ name, ...input }) => ({ title: name, input }),
  Answer,
  ask: async (cases) =>
    z
      .array(Printed)
      .parse(await askAnsible(cases.map(write), root))
      .map(answerOf),
});

function load(one: InventoryCase) {
  const { sources, playbookDir } = write(one);
  return loadInventory({ sources, playbookDirs: playbookDir === undefined ? [] : [playbookDir], runProgram });
}

describe('an inventory', () => {
  it.for(inventoryCases)('is what ansible-inventory makes of it: $name', async (one, test) => {
    const { inventory, diagnostics } = await load(one);
    expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect({
      list: inventoryJson(inventory),
      graph: `${inventoryGraph(inventory)}\n`,
      hosts: (one.hosts ?? []).map((host) => hostJson(inventory, host)),
    }).toEqual(answerTo(one, test));
  });

  it.for(refusedCases)('is refused where Ansible refuses it: $name', async (one, test) => {
    expect(answerTo(one, test)).toBe('refused');
    const { diagnostics } = await load(one);
    expect(diagnostics.filter(({ severity }) => severity === 'error').length).toBeGreaterThan(0);
  });
});

/** Since 2.19 Ansible says how it serialized the variables, which matters to Ansible alone. */
function withoutProfile(list: { readonly _meta: { readonly hostvars: unknown } }) {
  return { ...list, _meta: { hostvars: list._meta.hostvars } };
}
