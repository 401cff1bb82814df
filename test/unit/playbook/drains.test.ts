import { describe, expect, it } from 'vitest';
import { shippedFolder, shippedPlaybooks } from '../../../src/cli/shipped-playbooks.ts';
import { createLoading } from '../../../src/project/playbook/loading.ts';
import { readPlaybook } from '../../../src/project/playbook/read/playbook.ts';
import type { Play } from '../../../src/project/playbook/tree.ts';
import { localFiles } from '../../../src/system/files.ts';
import { constantOf } from '../../../src/language/vars/constant.ts';
import { lines, optionsOf, tasksOf } from '../project/playbook/harness.ts';

/** Reads a playbook of this text, or a shipped one. */
function read(path: string, text?: string): readonly Play[] {
  const readFile = (one: string) => (one === path ? text : undefined) ?? localFiles.readFile(one);
  const loading = createLoading(optionsOf({ ...localFiles, readFile, shippedFolder }));
  const { plays } = readPlaybook(loading, path);
  expect(lines(loading.report.all())).toEqual([]);
  return plays;
}

const own = (play: string, stops = 'node') => read('own.yml', `- operation: {stops: ${stops}}\n- ${play}\n`);

/** Returns the steps that drain or stop a node, and the checks before them. */
const stepsOf = (plays: readonly Play[]): readonly string[] =>
  plays.flatMap(tasksOf).flatMap(({ module, args }) => {
    const state = args.entries.get('state');
    if (!['rollout_check', 'workloads', 'kube_node', 'reboot'].includes(module.name)) return [];
    const word = state && constantOf(state);
    return typeof word === 'string' ? word : module.name;
  });

const evictsIn = (play: Play | undefined) => {
  const term = play?.vars.get('maintenance_evicts')?.term;
  return term && constantOf(term);
};

describe('an operation that stops nodes', () => {
  it.each([
    ['play', '{hosts: workers, rolling: {batch: 1}, tasks: [{reboot: {}}]}'],
    ['block', '{hosts: workers, tasks: [{rolling: {batch: 1}, block: [{reboot: {}}]}]}'],
  ])('checks the drains before its confirmation, and drains each batch of a %s', (_, play) => {
    const plays = own(play);
    expect(stepsOf(plays).join(' ')).toBe(
      'rollout_check admitted cordoned drained reboot released uncordoned settled released',
    );
    expect(plays.map(({ keywords: { checkMode } }) => checkMode && constantOf(checkMode))).toEqual([
      true,
      true,
      undefined,
    ]);
  });

  it('leaves the drain to the role "maintenance", which then evicts by default', () => {
    const plays = own('{hosts: workers, rolling: {batch: 1}, roles: [{role: maintenance}]}');
    expect(stepsOf(plays)).toEqual(['rollout_check']);
    expect(evictsIn(plays.at(-1))).toBe(true);
  });

  it.each([
    'vars: {maintenance_evicts: false}, tasks: [{reboot: {}}]',
    'roles: [{role: maintenance, maintenance_evicts: false}]',
  ])('announces no drain with %s', (rest) => {
    expect(evictsIn(own(`{hosts: workers, rolling: {batch: 1}, ${rest}}`)[0])).toBe(false);
  });
});

it('an operation that stops only the control plane drains nothing', () => {
  expect(stepsOf(own('{hosts: all, rolling: {batch: 1}, tasks: [{reboot: {}}]}', 'control-plane'))).toEqual(['reboot']);
});

it('no shipped playbook gets a second drain', () => {
  const stopping = shippedPlaybooks()
    .map(({ name }) => `${shippedFolder}/${name}`)
    .filter((path) => localFiles.readFile(path)?.includes('stops: node'));
  expect(stopping).not.toEqual([]);
  expect(stopping.flatMap((path) => read(path)).filter((play) => evictsIn(play) !== undefined)).toEqual([]);
}, 120_000);
