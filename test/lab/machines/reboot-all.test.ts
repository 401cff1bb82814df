import { dirname } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { clusterOn } from '../../rig/cluster.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { play, shipped } from '../../rig/shipped.ts';

const reason = noKubernetesReason();

describe('a cluster whose nodes have all rebooted', skipFor(reason), () => {
  const name = 'rebooted';
  afterAll(() => labGone(name));

  it('runs the proof pods of bootstrap.yml, which has nothing to repair', async () => {
    const shape = { controlPlanes: 1, workers: 1, balancers: 0 };
    const cluster = clusterOn(await labFor(name, { shape, k8sVersions: ['1.34.3'], fresh: true }));
    const run = async (playbook: string, ...args: readonly string[]) => {
      const ran = await play(shipped(playbook), dirname(cluster.lab.inventory), args);
      expect(ran.code, ran.text).toBe(0);
      return ran;
    };
    await run('bootstrap.yml');
    // A reboot empties /run.
    for (const host of ['cp1', 'w1']) await cluster.ok(host, 'touch /run/reboot-required');
    await run('reboot-nodes.yml', '--allow', 'api/downtime');
    for (const host of ['cp1', 'w1']) await cluster.ok(host, 'test ! -e /run/reboot-required');
    const again = await run('bootstrap.yml');
    expect(again.changed, again.text).toBe(0);
    expect(again.text).toContain('✔ network : Test that pods start');
  });
});
