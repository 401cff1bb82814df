import { describe, expect, it } from 'vitest';
import { unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { certificates, fresh } from '../rules/states.ts';
import { hostsOf, planned, refusalsOf, renewed } from './rig.ts';

describe('a renewal', () => {
  it('visits no host of a healthy cluster, unless all components are to restart', async () => {
    expect(await planned('renew')).toMatchObject({ findings: [], visits: [] });
    expect(hostsOf(await planned('renew', { flags: ['restart_all'] }))).toEqual(['cp1', 'cp2', 'cp3']);
  });

  it('visits the control planes whose certificates expire soon, or that only lack the restart', async () => {
    const { visits } = await planned('renew', { states: { cp1: { certificates: certificates(5) }, cp3: renewed } });
    const work = { due: true, stops_api: true, stops_etcd: true, evicts: false };
    expect(visits).toMatchObject([
      { host: 'cp1', ...work },
      { host: 'cp3', ...work },
    ]);
  });

  it('of expired certificates plans its restarts after the repair, and waits for that only once', async () => {
    const states = { cp2: { certificates: certificates(0) } };
    expect(await planned('renew', { states })).toMatchObject({ awaitsRepair: true, visits: [] });
    const after = await planned('renew', { states, follows: 'repair' });
    expect([after.awaitsRepair, hostsOf(after)]).toEqual([undefined, ['cp2']]);
  });

  it('awaits no repair for a certificate of an external CA', async () => {
    const states = { cp2: { certificates: certificates(-1, { renewable: false }) } };
    const plan = await planned('renew', { states });
    expect([plan.awaitsRepair, plan.visits]).toEqual([undefined, []]);
  });

  it('is refused if certificates cannot be read, or a control plane has not joined', async () => {
    const states = { cp2: { certificates: unanswered('no kubeadm') }, cp3: fresh('cp3') };
    expect(refusalsOf(await planned('renew', { states }))).toEqual(['cp2 host/unreadable', 'cp3 node/unfinished']);
  });
});
