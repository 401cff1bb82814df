import { join } from 'node:path';
import { expect, it } from 'vitest';
import { evaluator } from '../../../../src/project/inventory/cluster/evaluator.ts';
import { unquotedTexts } from '../../../../src/project/inventory/cluster/unquoted.ts';
import { loadInventory } from '../../../../src/project/inventory/load.ts';
import { folderWith } from './fixture.ts';

async function refusals(variables: string): Promise<readonly string[]> {
  const folder = folderWith({ hosts: '[control_plane]\ncp1\n', 'group_vars/all.yml': variables });
  const { inventory } = await loadInventory({
    sources: [join(folder, 'hosts')],
    playbookDirs: [],
    runProgram: () => Promise.reject(new Error('No inventory here is a program')),
  });
  const around = { extra: new Map(), workingDirectory: '.', answer: () => undefined, now: () => 0, random: () => 0 };
  const { definitions, termOf } = evaluator({ inventory, around, folder, isPartial: false }, 'cp1');
  return unquotedTexts(definitions(true), termOf).map(({ message }) => message);
}

it.each([
  'ver: 1.10\nnode_labels: {ver: "{{ ver }}"}',
  'ver: 1.10\nnode_labels: {ver: "v{{ ver }}"}',
  'ver: 1.10\nnode_labels: {ver: "{{ ver | string }}"}',
  'app: {ver: 1.10}\nver: "{{ app.ver }}"\nnode_labels: {ver: "{{ ver }}"}',
  'labels: {ver: 1.10}\nnode_labels: "{{ labels }}"',
])('refuses a number that a template turns into a different text: %j', async (variables) => {
  expect(await refusals(variables)).toEqual([
    'Expected a text in "node_labels.ver", found 1.10, which without quotes becomes "1.1"',
  ]);
});

it.each([
  'ver: "1.10"\nnode_labels: {ver: "v{{ ver }}"}',
  'ver: 1.10\nnode_labels: {ver: "{{ (ver * 10) | int }}"}',
  'ver: 1.10\nnode_labels: {ver: "{% set ver = 2 %}{{ ver }}"}',
  'ver: ["{{ ver }}"]\nnode_labels: "{{ ver }}"',
])('finds no such number in %j', async (variables) => {
  expect(await refusals(variables)).toEqual([]);
});
