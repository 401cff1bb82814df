import { describe, expect, it } from 'vitest';
import { clusterStatus } from '../../../../../src/cluster/guards/availability/cluster-status.ts';
import type { Cluster } from '../../../../../src/cluster/balancer/topology.ts';
import { clusterView, type HostAnswer } from '../../../../../src/cluster/guards/availability/cluster-view.ts';

const names = ['cp1', 'cp2', 'cp3'];
const cluster: Cluster = {
  apiServers: names.map((name, index) => ({ name, address: `fd00::1${index}`, port: 6443 })),
  balancers: new Map(),
  vip: 'fd00::9',
  hosts: names,
};

/** The state of a cluster whose control planes say these things of the shared address. */
function statusOf(holds: readonly (boolean | undefined)[], apart: readonly string[] = []) {
  const answers = new Map(
    names.map((name, index): [string, HostAnswer] => [
      name,
      {
        kind: 'answered',
        status: { vip: { running: true, holds: holds[index] }, ready: { ready: true, status: 200 } },
      },
    ]),
  );
  const view = clusterView(cluster, answers, new Map());
  const { verdict, vip } = clusterStatus({ cluster, answers, view, apart: new Set(apart), least: 1 });
  return [verdict, vip?.holders.join(' '), vip?.problem];
}

describe('the state of an address that control planes share', () => {
  it('is right if exactly one of them has it', () => {
    expect(statusOf([false, true, false])).toEqual(['ok', 'cp2', undefined]);
  });

  it('is wrong if several have it, as requests then reach one or the other', () => {
    expect(statusOf([true, true, false])).toEqual(['violated', 'cp1 cp2', 'only one control plane may have it']);
  });

  it('is wrong if none has it', () => {
    expect(statusOf([false, false, false])).toEqual(['violated', '', 'no node reaches the API there']);
  });

  it('is not known if the one that did not say may have it', () => {
    expect(statusOf([false, undefined, false])).toEqual(['unknown', '', 'not known of cp2']);
  });

  it('does not matter before the first control plane has joined', () => {
    expect(statusOf([false, false, false], names)).toEqual(['ok', '', undefined]);
  });
});
