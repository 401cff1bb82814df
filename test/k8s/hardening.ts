import { expect } from 'vitest';
import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';

/** Expects that the control plane runs without profiling, and that only root reads the files of kubelet. */
export async function expectHardened(cluster: Cluster, { control, workers }: Hosts): Promise<void> {
  for (const host of control) {
    const running = await cluster.ok(host, 'ps -eww -o args');
    for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
      expect(running, host).toMatch(new RegExp(`${name} .*--profiling=false`));
  }
  const unit = '/usr/lib/systemd/system/kubelet.service';
  for (const host of [...control, ...workers]) {
    const modes = await cluster.ok(host, `stat -c %a /var/lib/kubelet/config.yaml ${unit} ${unit}.d/10-kubeadm.conf`);
    expect(modes, host).toBe('600\n600\n600\n');
  }
}
