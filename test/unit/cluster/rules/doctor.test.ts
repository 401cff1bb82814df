import { describe, expect, it } from 'vitest';
import { judgeMachines } from '../../../../src/cluster/rules/doctor.ts';
import type { MachineState } from '../../../../src/cluster/state.ts';
import { hosts, inventory } from './states.ts';

const prepared = (name: string): MachineState => ({
  joined: false,
  clock_offset: 3,
  can_ntp: true,
  fullest_disk: { path: '/var', free_percent: 15 },
  ports_in_use: [],
  unresolved_registry: '',
  service_manager: 'systemd',
  package_manager: 'apt',
  processors: 2,
  memory_mb: 1700,
  node_name: name,
  hostname: name,
});

/** Returns each finding as "host: reason | command". */
async function found(
  changes: Readonly<Record<string, Partial<MachineState>>>,
  vars: object = {},
): Promise<readonly string[]> {
  const { cluster, node } = await inventory(vars);
  const asked = hosts.map((name) => ({ node: node(name), state: { ...prepared(name), ...changes[name] } }));
  return judgeMachines(cluster, asked).map(({ host, reason, command = '' }) => `${host}: ${reason} | ${command}`);
}

describe('hlb doctor', () => {
  it('finds nothing on machines that just meet every limit', async () => {
    expect(await found({})).toEqual([]);
  });

  it.each<readonly [Partial<MachineState>, RegExp]>([
    [{ clock_offset: -4 }, /its clock is 4 s behind .* \| timedatectl set-ntp true$/],
    [{ clock_offset: 4, can_ntp: false }, /its clock is 4 s ahead .* \| apt-get install --yes systemd-timesyncd$/],
    [{ fullest_disk: { path: '/var', free_percent: 14 } }, /\/var has 14 % free, .* \| du -xhd1 \/var/],
    [{ unresolved_registry: 'registry-1.docker.io' }, /does not resolve registry-1.docker.io, and needs docker.io\//],
    [{ ports_in_use: [6443] }, /port 6443 is in use, .* \| ss -ltnp 'sport = :6443'$/],
    [{ service_manager: 'openrc' }, /it runs openrc/],
    [{ package_manager: 'dnf' }, /the host has dnf/],
    [{ processors: 1 }, /it has 1 processors and 1700 MB/],
    [{ memory_mb: 1699 }, /it has 2 processors and 1699 MB/],
    [{ node_name: 'debian' }, /\| set node_name: debian in the inventory$/],
  ])('reports a control plane with %o', async (cp1, text) => {
    expect(await found({ cp1 })).toEqual([expect.stringMatching(text)]);
  });

  it('does not report what matters only before a host joins, or only to control planes', async () => {
    const cp1 = { joined: true, ports_in_use: [6443], package_manager: 'dnf', node_name: 'debian' };
    expect(await found({ cp1, w1: { processors: 1 } })).toEqual([]);
    expect(await found({ w1: { package_manager: 'dnf' } }, { kubernetes_packages: false })).toEqual([]);
  });

  it('reports each of the hosts that share a name', async () => {
    expect(await found({ cp2: { hostname: 'debian' }, w1: { hostname: 'debian' } })).toEqual([
      expect.stringMatching(/^cp2: .* \| hostnamectl set-hostname cp2$/),
      expect.stringMatching(/^w1: .* \| hostnamectl set-hostname w1$/),
    ]);
  });
});
