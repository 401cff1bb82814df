import { describe, expect, it } from 'vitest';
import type { MachineState, Occupants } from '../../../../../src/cluster/model/machine/state.ts';
import { judged, prepared } from './machines.ts';

async function obstacles(changes: Partial<Occupants>, state: Partial<MachineState> = {}, vars: object = {}) {
  const found = await judged(
    { cp1: { ...state, occupants: { ...prepared('cp1').occupants, ...changes } } },
    vars,
    'join',
  );
  return found.filter(({ refuses }) => refuses).map(({ reason }) => reason);
}

describe('a new node', () => {
  it("is refused for each of the operator's files that --allow does not name", async () => {
    const files = { foreign_files: ['/a', '/b', '/c'] };
    expect(await obstacles(files, {}, { allow: ['change:/a', 'change:/c'] })).toEqual([
      expect.stringContaining('replace the file /b.'),
    ]);
    expect(await obstacles(files, { joined: true })).toEqual([]);
  });

  it('is refused for data of etcd and for ports, unless an interrupted run has left them', async () => {
    const state = { ports_in_use: [6443, 16_443] };
    expect(await obstacles({ etcd_data: ['member'] }, state, { allow: ['change:/var/lib/etcd'] })).toHaveLength(3);
    expect(await obstacles({ own_balancer: true }, state)).toEqual([expect.stringContaining('port 6443')]);
    expect(await obstacles({ etcd_data: ['member'], begun: true, own_balancer: true }, state)).toEqual([]);
  });

  it.each([
    ['192.0.2.9 api', []],
    ['192.0.2.1 api', []],
    ['192.0.2.9 api mail', []],
    ['192.0.2.9 mail api', [expect.stringContaining('replace the file /etc/hosts')]],
    ['192.0.2.7 api mail', [expect.stringContaining('resolves api to 192.0.2.7')]],
  ])('with the line "%s" in /etc/hosts', async (line, expected) => {
    const vars = { lb_placement: 'kube_vip', vip_address: '192.0.2.9', vip_name: 'api' };
    expect(await obstacles({ hosts_lines: [line.split(' ')] }, {}, vars)).toEqual(expected);
  });
});
