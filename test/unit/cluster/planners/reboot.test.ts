import { describe, expect, it } from 'vitest';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { prepared } from '../rules/machine/machines.ts';
import { allHosts, blocked, hostsOf, planned, refusalsOf, type Scene } from './rig.ts';

const required = { reboot_required: true };
const flags = ['reboot_all'];

describe('a reboot', () => {
  it('stops an API server and etcd only on control planes', async () => {
    const { visits } = await planned('reboot', { flags: ['reboot_all'] });
    expect(visits.filter((one) => one.stops_api || one.stops_etcd).map(({ host }) => host)).toEqual([
      'cp1',
      'cp2',
      'cp3',
    ]);
  });

  it('drains and stops only the nodes that require it', async () => {
    expect(await planned('reboot')).toMatchObject({ findings: [], visits: [] });
    const plan = await planned('reboot', { states: { cp2: required, w1: required } });
    expect(plan.visits).toMatchObject([
      { host: 'cp2', due: true, evicts: true, stops_api: true, stops_etcd: true, reboot_mark: '' },
      { host: 'w1', due: true, evicts: true, reboot_mark: '' },
    ]);
    expect(plan.report).toContain('Nodes that are drained: cp2, w1');
  });

  it('of all nodes marks each, with another mark for each --limit', async () => {
    const [all, limited] = [await planned('reboot', { flags }), await planned('reboot', { flags, limit: ['w1'] })];
    expect([hostsOf(all), hostsOf(limited)]).toEqual([allHosts, ['w1']]);
    const marks = new Set([...all.visits, ...limited.visits].map((one) => one.reboot_mark));
    expect([...marks]).toEqual([0, 1].map(() => expect.stringMatching(/^\/run\/hlb-reboot-\w+$/)));
  });

  it('of all nodes continues an interrupted run with the nodes that still have its mark', async () => {
    const mark = (await planned('reboot', { flags })).visits[0]?.reboot_mark;
    const interrupted: Scene = {
      flags,
      states: { w2: required },
      read: { exists: ({ name }, path) => answered(name === 'w2' && path === mark) },
    };
    expect((await planned('reboot', interrupted)).visits).toMatchObject([{ host: 'w2', due: true, reboot_mark: '' }]);
    expect(hostsOf(await planned('reboot', { ...interrupted, limit: ['w1', 'w2'] }))).toEqual(['w1', 'w2']);
  });

  it('lists the obstacles of the machines, the marks and the workloads together', async () => {
    const plan = await planned('reboot', {
      flags,
      workload: blocked,
      read: {
        machine: ({ name }) =>
          answered({ ...prepared(name), joined: true, service_manager: name === 'cp3' ? 'openrc' : 'systemd' }),
        exists: ({ name }) => (name === 'w2' ? unanswered('timed out') : answered(false)),
      },
    });
    expect(refusalsOf(plan)).toEqual(['cp3 host/unsuitable', 'w2 host/unreadable', 'drain/disruption-budget']);
  });
});
