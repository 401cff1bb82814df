import { describe, expect, it } from 'vitest';
import { gracefulShutdownFlags, gracePeriodSeconds } from '../../../../src/cluster/kubeadm-config/graceful-shutdown.ts';

const clusterOf = (count: number, flags: Readonly<Record<string, string>> = {}) => ({
  control_planes: Array.from({ length: count }, (_, at) => `cp${at + 1}`).map((name) => ({
    name,
    node_name: name,
    address: '192.0.2.11',
    retiring: false,
  })),
  kubeadm_config: { apiServer: { extraArgs: Object.entries(flags).map(([name, value]) => ({ name, value })) } },
});

describe('The shutdown of an API server', () => {
  it('is graceful by default if its clients have another one to go to', () => {
    expect(gracefulShutdownFlags(clusterOf(2))).toContainEqual({ name: 'shutdown-send-retry-after', value: 'true' });
    expect(gracefulShutdownFlags(clusterOf(1))).toEqual([]);
  });

  it('has the value of the inventory for a flag, and the defaults for the others', () => {
    expect(gracefulShutdownFlags(clusterOf(3, { 'goaway-chance': '0' })).map(({ name }) => name)).toEqual([
      'shutdown-delay-duration',
      'shutdown-send-retry-after',
      'shutdown-watch-termination-grace-period',
    ]);
  });

  it('gets a longer grace period if kubelet would otherwise kill it during the delay', () => {
    expect(gracePeriodSeconds(clusterOf(3))).toBeUndefined();
    expect(gracePeriodSeconds(clusterOf(3, { 'shutdown-delay-duration': '1m10s' }))).toBe(90);
  });
});
