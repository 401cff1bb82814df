import { describe, expect, it } from 'vitest';
import { down } from '../rules/judged.ts';
import { components, fresh } from '../rules/states.ts';
import { hostsOf, planned, refusalsOf, renewed } from './rig.ts';

describe('a restart', () => {
  it('visits no host of a healthy cluster', async () => {
    expect(await planned('restart')).toMatchObject({ findings: [], visits: [], report: [] });
  });

  it('restarts only the components that are older than their certificates, and evicts nothing', async () => {
    const plan = await planned('restart', { states: { cp2: renewed } });
    expect(plan).toMatchObject({
      findings: [],
      visits: [
        { host: 'cp2', due: true, components: ['kube-apiserver'], stops_api: true, stops_etcd: false, evicts: false },
      ],
      report: [
        'Control planes that restart, one at a time: cp2',
        expect.stringMatching(/^Users of kubectl will notice/),
      ],
    });
  });

  it('of all components stays within --limit, and visits no worker', async () => {
    const { visits } = await planned('restart', { flags: ['restart_all'], limit: ['cp3', 'w1'] });
    expect(visits).toMatchObject([{ host: 'cp3', components: ['etcd', 'kube-apiserver'], stops_etcd: true }]);
  });

  it('is refused for all control planes together', async () => {
    const states = { cp2: { components: components({ manifest: 'absent' }) }, cp3: fresh('cp3') };
    expect(refusalsOf(await planned('restart', { states }))).toEqual(['cp2 manifest/invalid', 'cp3 node/unfinished']);
  });

  it('of a cluster that is down visits at once the control planes that have joined', async () => {
    const plan = await planned('restart', { states: { cp1: down, cp2: down, cp3: fresh('cp3') } });
    expect(plan).toMatchObject({ findings: [], work: { at_once: true } });
    expect(hostsOf(plan)).toEqual(['cp1', 'cp2']);
    expect(plan.visits[0]?.components).toEqual(['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']);
  });
});
