import { describe, expect, it } from 'vitest';
import type { MachineState } from '../../../../../src/cluster/model/machine/state.ts';
import { found } from './machines.ts';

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
    [{ package_manager: 'zypper' }, /the host has zypper/],
    [{ processors: 1 }, /it has 1 processors and 1700 MB/],
    [{ memory_mb: 1699 }, /it has 2 processors and 1699 MB/],
  ])('reports a control plane with %o', async (cp1, text) => {
    expect(await found({ cp1 })).toEqual([expect.stringMatching(text)]);
  });

  it("advises no change of the hosts' clocks if all differ from the controller's by the same amount", async () => {
    const ahead = { clock_offset: 7200 };
    const findings = await found({ cp1: ahead, cp2: ahead, cp3: ahead, w1: ahead });
    expect(findings).toEqual(Array(4).fill(expect.stringMatching(/Check the clock of this machine first.* \| $/)));
  });

  it('does not report what matters only before a host joins, or only to control planes', async () => {
    const cp1 = { joined: true, ports_in_use: [6443], package_manager: 'dnf' };
    expect(await found({ cp1, w1: { processors: 1 } })).toEqual([]);
    expect(await found({ w1: { package_manager: 'dnf' } }, { kubernetes_packages: false })).toEqual([]);
  });

  it('reports a control plane that shares its host name', async () => {
    expect(await found({ cp2: { hostname: 'debian' }, w1: { hostname: 'debian' } })).toEqual([
      expect.stringMatching(/^cp2: .* \| hostnamectl set-hostname cp2$/),
    ]);
  });
});
