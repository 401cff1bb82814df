import { describe, expect, it } from 'vitest';
import type { Boot } from '../../../../../src/cluster/model/machine/state.ts';
import type { Occasion } from '../../../../../src/cluster/model/machine/inputs.ts';
import { bootFiles, serviceFile, swapDropIn } from '../../../../../src/cluster/model/machine/prerequisites.ts';
import { inventory } from '../states.ts';
import { judged, prepared } from './machines.ts';

const { boot } = prepared('w1');
const forward = 'net.ipv4.ip_forward';
const off = { sysctls: { ...boot.sysctls, [forward]: '0' } };

async function onWorker(changes: Partial<Boot>, before: Occasion, { joined = true, vars = {} } = {}) {
  const found = await judged({ w1: { joined, boot: { ...boot, ...changes } } }, vars, before);
  return found.filter(({ host }) => host === 'w1');
}

describe('a node whose prerequisites are off', () => {
  it.each<readonly [Partial<Boot>, string]>([
    [off, `${forward} is 0, expected 1`],
    [{ unloaded_modules: ['overlay'] }, 'the kernel module overlay is not loaded'],
    [{ swap: ['/dev/zram0'] }, 'it swaps to /dev/zram0'],
  ])('is due for bootstrap.yml, which does not refuse it, while an upgrade does: %#', async (changes, reason) => {
    expect(await onWorker(changes, 'plan')).toMatchObject([{ kind: 'due', playbook: 'bootstrap.yml', reason }]);
    expect(await onWorker(changes, 'join')).toEqual([]);
    expect(await onWorker(changes, 'doctor', { joined: false })).toEqual([]);
    expect(await onWorker(changes, 'upgrade')).toMatchObject([
      { refuses: true, command: 'systemctl restart hlb-prerequisites.service' },
    ]);
  });

  it("is only warned of for the operator's own kernel parameters", async () => {
    const vars = { node_sysctls: { 'vm.swappiness': 5 } };
    expect(await onWorker({}, 'upgrade', { vars })).toMatchObject([{ refuses: false }]);
  });

  it.each([{ memorySwap: { swapBehavior: 'LimitedSwap' } }, { failSwapOn: false }])(
    'keeps its swap with %j',
    async (config) => {
      const vars = { kubelet_config: config };
      expect(await onWorker({ swap: ['/swap'] }, 'plan', { vars })).toEqual([]);
      const { cluster, node } = await inventory(vars);
      const files = bootFiles(cluster, node('w1'), false);
      expect(files).toContainEqual({ path: swapDropIn, text: undefined });
      expect(files.map(({ text }) => text).join()).not.toContain('swapoff');
    },
  );
});

describe('what a reboot would undo', () => {
  it.each<readonly [Partial<Boot>, string]>([
    [{ disabled_units: ['kubelet.service'] }, 'systemctl enable kubelet.service'],
    [{ next_name: 'debian' }, 'hostnamectl set-hostname w1'],
    [{ other_values: [{ program: 'tuned', path: '/etc/sysctl.conf', name: forward, value: '0' }] }, '/etc/sysctl.conf'],
  ])('is listed by hlb plan, and stops maintenance: %#', async (changes, command) => {
    expect(await onWorker(changes, 'plan')).toMatchObject([{ command: expect.stringContaining(command) }]);
    expect(await onWorker(changes, 'maintenance')).toMatchObject([{ refuses: true }]);
  });

  it('includes a containerd that would not start again', async () => {
    const problem = '/etc/containerd/config.toml is not valid TOML';
    const w1 = { joined: true, containerd: { ...prepared('w1').containerd, problem } };
    expect(await judged({ w1 }, {}, 'maintenance')).toMatchObject([{ refuses: true, reason: problem }]);
    expect(await judged({ w1 }, {}, 'join')).toEqual([]);
  });

  it('is a warning where hlb wins at boot, and an obstacle where it cannot load a module', async () => {
    const refuses = async (changes: Partial<Boot>) =>
      (await onWorker({ unloaded_modules: ['overlay'], ...changes }, 'join', { joined: false })).map(
        (one) => one.refuses,
      );
    expect(await refuses({ other_values: [{ program: 'ufw', path: '/a', name: forward, value: '0' }] })).toEqual([
      false,
    ]);
    expect(await refuses({ module_obstacles: [{ name: 'overlay', obstacle: 'disabled' }] })).toEqual([false]);
    expect(await refuses({ module_obstacles: [{ name: 'overlay', obstacle: 'dependency' }] })).toEqual([true]);
    expect(await refuses({ module_obstacles: [{ name: 'overlay', obstacle: 'missing' }] })).toEqual([true]);
  });

  it('includes the shared name, which the service adds to /etc/hosts again', async () => {
    const { cluster, node } = await inventory({ lb_placement: 'kube_vip', vip_address: '192.0.2.9', vip_name: 'api' });
    const service = bootFiles(cluster, node('w1'), true).find(({ path }) => path === serviceFile);
    expect(service?.text).toContain(`echo '192.0.2.9 api' >> /etc/hosts`);
  });
});
