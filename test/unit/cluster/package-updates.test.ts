import { describe, expect, it } from 'vitest';
import { updatesReading } from '../../../src/cluster/machine/host/updates.ts';
import packageUpdates from '../../../src/cluster/machine/steps/package_updates.ts';
import { readingContext } from '../../../src/cluster/model/reading.ts';
import type { Facts } from '../../../src/host/facts.ts';
import { keyOf } from '../../../src/host/key.ts';
import { inputsOf } from '../../../src/modules/contract/need.ts';
import { seenIn } from '../../../src/modules/contract/seen.ts';
import { Case, runCase } from '../../../src/modules/testing/case.ts';
import { answer } from '../../../src/modules/testing/facts.ts';
import { planned, refusalsOf, warningsOf } from './planners/rig.ts';

const code = 'packages/unreachable-repository';
const failure = { code: 1, stderr: 'Failed to fetch https://gone.example/\n' };
const listed = { stdout: 'Inst openssl [1] (2 Debian)\nInst kubelet [1] (2 Kubernetes)\n' };

/** A host with this package manager, whose commands all have one outcome. */
const hostWith = (program: string, outcome: Record<string, unknown>) => [
  { ask: { kind: 'file', path: `/usr/bin/${program}` }, fact: { exists: true } },
  { ask: { kind: 'file' }, fact: { exists: false } },
  { ask: { kind: 'command' }, fact: outcome },
];

/** Reads the updates of a host that cannot fetch its index. `refresh` is the command that has tried it. */
function read(program: string, allow: readonly string[], { refreshes = true, listing = {} } = {}) {
  const reading = updatesReading({ proxy_environment: {} }, { allow: [...allow] }, refreshes);
  const given = [inputsOf(new Map()), readingContext('w1', 0)] as const;
  let facts: Facts = new Map();
  let refresh = '';
  for (let round = 0; round < 4; round += 1)
    for (const observation of reading.observe(seenIn(facts), ...given)) {
      const words = observation.kind === 'command' ? observation.argv.join(' ') : '';
      const isRefresh = /\b(update|makecache)\b/.test(words);
      if (isRefresh) refresh = words;
      const fact = answer(observation, hostWith(program, isRefresh ? failure : listing));
      facts = new Map([...facts, [keyOf(observation), { observation, fact }]]);
    }
  return { refresh, ...reading.read(seenIn(facts), ...given) };
}

describe.each(['apt-get', 'dnf'])('a repository that %s cannot reach', (program) => {
  const patched = (allow: readonly string[]) =>
    planned('patch', {
      limit: ['w1'],
      vars: { allow },
      read: { updates: (node) => ({ answered: true, value: read(program, node.allow) }) },
    });

  it('stops the patch, and the error names it and the override', async () => {
    expect((await patched([])).findings).toMatchObject([
      {
        host: 'w1',
        kind: 'refused',
        code,
        reason: expect.stringContaining('https://gone.example/'),
        advice: expect.stringContaining(`--allow ${code}`),
      },
    ]);
  });

  it('is a warning if that is allowed', async () => {
    const plan = await patched([code]);
    expect(refusalsOf(plan)).toEqual([]);
    expect(warningsOf(plan)).toEqual([expect.stringContaining('https://gone.example/')]);
  });

  it('is not asked in a dry run', () => {
    expect(read(program, [], { refreshes: false })).toEqual({ refresh: '', names: [], findings: [] });
  });
});

it('dnf skips no repository unless that is allowed', () => {
  expect(read('dnf', []).refresh).toContain('skip_if_unavailable=0');
  expect(read('dnf', []).refresh).not.toContain('skip_if_unavailable=1');
  expect(read('dnf', [code]).refresh).toContain('skip_if_unavailable=1');
});

it('the updates of the other repositories are listed, without those of Kubernetes', () => {
  expect(read('apt-get', [code], { listing: listed }).names).toEqual(['openssl']);
});

it('a package manager that is missing, or that cannot list the updates, is an obstacle', () => {
  expect(read('pacman', []).findings).toMatchObject([{ code: 'host/unsuitable' }]);
  expect(read('apt-get', [], { refreshes: false, listing: { code: 100, stderr: 'broken' } }).findings).toMatchObject([
    { code: 'packages/unavailable', reason: expect.stringContaining('broken') },
  ]);
});

it.each([
  ['downloaded', listed, 'nothing'],
  ['installed', listed, 'node'],
  ['installed', {}, 'nothing'],
])('updates that are %s after the listing %j disrupt %s', (state, listing, disrupted) => {
  const came = runCase(
    packageUpdates,
    Case.parse({ params: { state, cluster: {} }, host: hostWith('apt-get', listing) }),
  );
  expect(came.disrupts).toEqual([disrupted]);
  expect(came.changes).toHaveLength(listing === listed ? 1 : 0);
});
