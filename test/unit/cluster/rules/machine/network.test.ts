import { describe, expect, it } from 'vitest';
import { interfaceFor, type Network } from '../../../../../src/cluster/model/machine/state.ts';
import { found, judged } from './machines.ts';

const nat = { interface: 'eth0', address: '10.0.2.15', prefix: 24 };
const own = { interface: 'eth1', address: '192.0.2.1', prefix: 24 };
const network = (more: Partial<Network>) => ({
  network: { addresses: [nat, own], resolved: [own.address], proxy_only_for_commands: false, ...more },
});

describe('The network of a machine', () => {
  it('must have the address of a control plane, but not the ansible_host of a worker', async () => {
    const behindNat = network({ addresses: [nat] });
    expect(await judged({ cp1: behindNat, w1: behindNat }, {}, 'join')).toMatchObject([
      {
        host: 'cp1',
        refuses: true,
        reason: 'its Node must have the address 192.0.2.1, but the host has 10.0.2.15 on eth0',
      },
    ]);
  });

  it('must have the interface that the inventory names', async () => {
    const vars = { lb_placement: 'kube_vip', vip_address: '192.0.2.10' };
    expect(await found({ cp1: network({}) }, vars)).toEqual([]);
    expect(await judged({ cp1: network({}) }, { ...vars, vip_interface: 'ens3' })).toMatchObject([{ refuses: true }]);
  });

  it('is reported if containerd would not get its proxy', async () => {
    const w1 = network({ proxy_only_for_commands: true });
    expect(await found({ w1 })).toEqual([expect.stringContaining('set http_proxy')]);
    expect(await found({ w1 }, { http_proxy: 'http://proxy:3128' })).toEqual([]);
  });

  it('gives kube-vip the interface on the network of the shared address, or else that of the Node', () => {
    const misplaced = { ...nat, address: '192.0.2.10', prefix: 32 };
    expect(interfaceFor([nat, misplaced, own], '192.0.2.10', nat)).toBe('eth1');
    expect(interfaceFor([nat, own], '198.51.100.1', own)).toBe('eth1');
  });
});
