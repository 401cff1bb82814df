import { describe, expect, it } from 'vitest';
import type { Judged } from '../../../../src/cluster/rules/judge.ts';
import { answered } from '../../../../src/cluster/model/snapshot.ts';
import { unmetNeed } from '../../../../src/cluster/operations/gate.ts';
import type { Work } from '../../../../src/cluster/model/finding.ts';
import { withRemedy } from '../../../../src/cluster/model/finding-text.ts';
import type { Operation } from '../../../../src/cluster/model/operation.ts';
import { type Case, everywhere, judged } from './judged.ts';
import { etcd, fresh, hosts, inventory } from './states.ts';

const operation: Operation = {
  name: 'join.yml',
  danger: 'safe',
  warning: '',
  hosts: 'any',
  removes: undefined,
  stops: undefined,
  surveys: 'all',
  joins: 'workers',
  needsStackedEtcd: false,
  needsOneCa: true,
  repairs: [],
  despite: ['all'],
};

const verdictOf = (unmet: Work | undefined): string => (unmet ? `${unmet.code}: ${withRemedy(unmet)}` : 'admitted');

/** Its finding hides all others. */
const restoring = { restoring: { id: 'a', file: 'a.age' } };

it.each<readonly [string, Case, string]>([
  ['a healthy cluster', {}, 'admitted'],
  ['no cluster', { states: everywhere(fresh) }, 'node/cannot-join: There is no cluster yet'],
  ['a rotation of the CA', { states: { cp2: { rotates_ca: true } } }, 'Run "hlb rotate ca" first'],
  ['a rotation that only a worker claims', { states: { w1: { rotates_ca: true } } }, 'admitted'],
  [
    'a wrong clock behind a different fault',
    { states: { cp1: restoring, cp2: { clock_offset: 7200 } } },
    'host/clock: The clock of cp2',
  ],
  [
    'a reinstalled worker behind a different fault',
    { states: { cp1: restoring, w1: fresh('w1') } },
    'node/reinstalled=w1',
  ],
  ['a host that does not answer', { states: { cp1: 'unreachable' } }, 'host/unreachable: cp1 does not answer'],
])('the gate judges a join with %s', async (_, one, verdict) => {
  const { cluster, node } = await inventory();
  const unmet = unmetNeed({ operation, hosts: undefined }, cluster, hosts.map(node), await judged(one));
  expect(verdictOf(unmet)).toContain(verdict);
});

it.each([
  ['is healthy', [], 'node/not-lost: cp1 is not dead'],
  ['is down', [1], 'admitted'],
])('the gate judges the removal of a lost control plane whose etcd member %s', async (_, down, verdict) => {
  const vars = { allow: ['host/lost=cp1'] };
  const { cluster, node } = await inventory(vars);
  const survey = await judged({ vars, states: { cp1: 'unreachable' }, api: { etcd: etcd([1, 2, 3], down) } });
  const request = {
    operation: { ...operation, joins: undefined, removes: 'control_plane' },
    hosts: undefined,
  } as const;
  expect(verdictOf(unmetNeed(request, cluster, hosts.map(node), survey))).toContain(verdict);
});

describe('a host that was removed', () => {
  const states = (name: string) => ({ [name]: { ...fresh(name), removed: true } });
  const left = async (name: string, allow: readonly string[]): Promise<Judged> => {
    const { api } = await judged({});
    const staying = Object.entries(api.nodes.answered ? api.nodes.value : {}).filter(([one]) => one !== name);
    return judged({ vars: { allow }, states: states(name), api: { nodes: answered(Object.fromEntries(staying)) } });
  };

  it.each([
    ['w1', 'add-worker.yml'],
    ['cp3', 'add-control-plane.yml'],
  ])('blocks "hlb apply" with both remedies, until %s is named', async (host, playbook) => {
    const allow = `node/removed=${host}`;
    const reason = expect.stringContaining('Delete it from the inventory');
    expect((await left(host, [])).findings).toEqual([{ host, kind: 'refused', playbook, allow, reason }]);
    expect((await left(host, [allow])).findings).toMatchObject([{ host, kind: 'due', playbook }]);
  });

  it.each([
    ['w1', 'workers', [], '--allow node/removed=w1'],
    ['w1', 'all', [], '--allow node/removed=w1'],
    ['cp3', 'control_plane', [], '--allow node/removed=cp3'],
    ['cp3', 'workers', [], 'admitted'],
    ['w1', 'control_plane', [], 'admitted'],
    ['w1', 'workers', ['node/removed=w1'], 'admitted'],
  ] as const)('such as %s is judged in a join of %s that allows %j', async (host, joins, allow, verdict) => {
    const { cluster, node } = await inventory({ allow });
    const request = { operation: { ...operation, joins }, hosts: undefined };
    expect(verdictOf(unmetNeed(request, cluster, hosts.map(node), await left(host, allow)))).toContain(verdict);
  });
});
