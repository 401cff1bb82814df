import { describe, expect, it } from 'vitest';
import { unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { saying } from '../saying.ts';
import { deployment, pod, web } from '../workloads/fixtures.ts';
import { blocked, hostsOf, planned, refusalsOf, textsOf } from './rig.ts';

describe('a drain', () => {
  const pods = [
    ...blocked.pods,
    pod({ node: 'w1', name: 'bare', labels: {}, owner: undefined }),
    pod({ node: 'w1', name: 'tmp', hasEmptyDir: true }),
  ];
  const losing = { limit: ['w1'], workload: { ...blocked, pods } };

  it('evicts the pods of the named nodes, and stops no control plane', async () => {
    expect(await planned('drain', { limit: ['cp1', 'w2'] })).toMatchObject({
      findings: [],
      visits: [
        { host: 'cp1', due: true, evicts: true, stops_api: false, stops_etcd: false },
        { host: 'w2', due: true, evicts: true },
      ],
    });
  });

  it('needs no answer of the node, and leaves out a worker that is skipped', async () => {
    const scene = { limit: ['w1', 'w2'], states: { w1: 'unreachable' } } as const;
    expect(await planned('drain', scene)).toMatchObject({ findings: [], visits: [{ host: 'w1' }, { host: 'w2' }] });
    expect(hostsOf(await planned('drain', { ...scene, vars: { allow: ['host/unreachable=w1'] } }))).toEqual(['w2']);
  });

  it('announces an interruption if no node stays for the pods', async () => {
    const workload = { controllers: [deployment(2)], pods: [pod({ node: 'w1' }), pod({ node: 'w2', name: 'web-2' })] };
    const plan = await planned('drain', { limit: ['w1', 'w2'], workload });
    expect(plan.impact).toEqual(saying('Will be interrupted'));
    expect(plan.work.announced?.keeps).toEqual({ [web]: 0 });
  });

  it('is refused with a code for each kind of blocking pod', async () => {
    expect(refusalsOf(await planned('drain', losing))).toEqual([
      'w1 drain/unmanaged-pods',
      'w1 drain/emptydir-data',
      'drain/disruption-budget',
    ]);
  });

  it('passes with their allowances, and announces the losses', async () => {
    const allow = ['drain/unmanaged-pods', 'drain/emptydir-data', 'drain/disruption-budget:shop/web'];
    const plan = await planned('drain', { ...losing, vars: { allow } });
    expect(refusalsOf(plan)).toEqual([]);
    expect(plan.impact).toEqual(saying('Will move', 'shop/bare', 'shop/tmp'));
  });

  it('is not held up by a budget if it continues an interrupted drain', async () => {
    const plan = await planned('drain', {
      limit: ['w1'],
      workload: blocked,
      kubeNodes: { w1: { cordoned_by_hlb: true } },
    });
    expect([refusalsOf(plan), plan.impact.at(-1)]).toEqual([[], expect.stringContaining('will wait for it')]);
  });

  it('is refused if the pods cannot be listed, or the contact gives no answer', async () => {
    const limit = ['w1'];
    const forbidden = unanswered('forbidden');
    expect(textsOf(await planned('drain', { limit, facts: { workload: forbidden } }))).toEqual(saying('forbidden'));
    expect(refusalsOf(await planned('drain', { limit, read: { disruption: () => forbidden } }))).toEqual([
      'cp1 host/unreadable',
    ]);
  });
});
