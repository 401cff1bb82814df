import { describe, expect, it } from 'vitest';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { certificates } from '../rules/states.ts';
import { marked, stopped } from '../shutdown/states.ts';
import { pod } from '../workloads/fixtures.ts';
import { allHosts, hostsOf, now, planned, refusalsOf, textsOf } from './rig.ts';

const project = { poweredOffAt: '2026-01-01T00:00:00Z' };

describe('a shutdown', () => {
  it('visits every node, and announces the order of the pods and the first expiry', async () => {
    const pods = [
      pod({ name: 'db-0', namespace: 'db', claims: ['data'] }),
      pod(),
      pod({ name: 'export', isBatch: true }),
      pod({ name: 'etcd-cp1', namespace: 'kube-system', owner: { kind: 'Node', name: 'cp1' } }),
    ];
    const plan = await planned('shutdown', { workload: { pods } });
    expect([hostsOf(plan), refusalsOf(plan), plan.work]).toEqual([allHosts, [], { continues: false }]);
    expect(plan.report).toEqual([
      'Pods stop in this order, and each stays on its node:',
      '  1. pods without volume claims: 2 in shop',
      '  2. pods with volume claims: 1 in db',
      'These pods run to completion, and will have failed: shop/export',
      'Start the cluster before 2026-07-20: the certificate "kubelet" of cp1 expires in 200 days.',
      'The API servers and etcd stop last, and cp1, cp2, cp3, w1, w2 power off.',
    ]);
  });

  it('is refused if a certificate of a control plane or of a kubelet expires soon, unless that is allowed', async () => {
    const states = { cp2: { certificates: certificates(9) } };
    expect(textsOf(await planned('shutdown', { states }))).toEqual([
      expect.stringMatching(/"apiserver" of cp2 expires in 9 days\n.*before 2026-01-10/),
    ]);
    const read = { kubeletExpiry: ({ name }) => answered((now + (name === 'w2' ? 3 : 200) * 86_400) * 1000) };
    expect(textsOf(await planned('shutdown', { read }))).toEqual([expect.stringContaining('"kubelet" of w2')]);
    expect(refusalsOf(await planned('shutdown', { states, vars: { allow: ['shutdown/expiring'] } }))).toEqual([]);
  });

  it('lists all obstacles together', async () => {
    const plan = await planned('shutdown', {
      states: { w1: 'unreachable' },
      project: { backupObstacle: 'there is no key' },
      read: { podsToStop: () => answered(unanswered('timed out')) },
    });
    expect(refusalsOf(plan)).toEqual(['w1 host/unreachable', 'backup/impossible', 'cp1 host/unreadable']);
  });

  it('offers to skip a lost control plane only while the API works without it', async () => {
    const skip = /--allow host\/unreachable=cp3/;
    expect(textsOf(await planned('shutdown', { states: { cp3: 'unreachable' } })).join('\n')).toMatch(skip);
    const states = { cp1: { api_ready: false }, cp2: 'unreachable', cp3: 'unreachable' };
    expect(textsOf(await planned('shutdown', { states })).join('\n')).not.toMatch(skip);
  });

  it('takes a silent node for powered off only if etcd has stopped on every control plane', async () => {
    const late = await planned('shutdown', {
      states: { cp1: stopped, cp2: stopped, cp3: 'unreachable', w1: 'unreachable' },
    });
    expect([hostsOf(late), refusalsOf(late), late.work]).toEqual([['cp1', 'cp2', 'w2'], [], { continues: true }]);
    const early = await planned('shutdown', { states: { cp1: stopped, cp2: marked, w1: 'unreachable' } });
    expect(refusalsOf(early)).toEqual(['w1 host/unreachable']);
  });

  it('begins again if only a control plane that a start has skipped has the record', async () => {
    const plan = await planned('shutdown', {
      states: { cp3: stopped },
      project: { backupObstacle: 'there is no key' },
    });
    expect([refusalsOf(plan), plan.work]).toEqual([['backup/impossible'], { continues: false }]);
  });

  it('does not power workers off because of an old note on the controller', async () => {
    const states = { cp1: 'unreachable', cp2: 'unreachable', cp3: 'unreachable' };
    expect(refusalsOf(await planned('shutdown', { states, project }))).toContain('cp1 host/unreachable');
  });

  it('does not claim that nodes are off if none answers', async () => {
    const states = Object.fromEntries(allHosts.map((name) => [name, 'unreachable']));
    expect(refusalsOf(await planned('shutdown', { states, project }))).toEqual(['cluster/shut-down']);
  });
});
