import { expect, it } from 'vitest';
import type { Known } from '../../../../src/host/facts.ts';
import { keyOf } from '../../../../src/host/key.ts';
import { seenIn } from '../../../../src/modules/contract/seen.ts';
import { system } from '../../../../src/cluster/machine/steps/machine_info/system.ts';
import { answer } from '../../../../src/modules/testing/facts.ts';
import { inventory } from '../rules/states.ts';

/** A host of the RHEL family that can load no module, and whose repositories do not have them. */
const host = [
  { ask: { kind: 'system' }, fact: { os_family: 'RedHat', kernel: '6.12.0-55.el10.x86_64' } },
  { ask: { kind: 'file' }, fact: { exists: true } },
  { ask: { argv: ['dnf', '-q', '-y', 'repoquery', 'kernel-modules-extra-6.12.0-55.el10.x86_64'] }, fact: {} },
  { ask: {}, fact: { code: 1 } },
];

it.each([
  ['asks the repositories for missing kernel modules', '', false],
  ['does not ask them if there is an offline folder', '/srv/offline', null],
])('machine_info %s', async (_, folder, offered) => {
  const { cluster, node } = await inventory({});
  const params = { cluster: { ...cluster, offline_folder: folder }, node: node('cp1'), before: 'join' } as const;
  const facts = new Map<string, Known>();
  for (const _round of [1, 2])
    for (const observation of system.observe(params, seenIn(facts)))
      facts.set(keyOf(observation), { observation, fact: answer(observation, host) });
  const context = { host: 'cp1', check: false, diff: false, verbosity: 0, now: 0 };
  expect(system.read(params, seenIn(facts), context).module_package).toMatchObject({ offered });
});
