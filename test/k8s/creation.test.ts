import { afterAll, describe, expect, it } from 'vitest';
import { deployWorkload } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { expectCluster, expectDnsSpread } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { exits, io, labName, runHlb } from './operator.ts';
import { standard, versions } from './story.ts';

// bootstrap.yml does several things at once: it pulls images while the balancers start, joins all nodes together, and starts
// the pod network while the balancers get the CA.

const { newHosts } = labWith([standard]);

/** Runs bootstrap.yml, and kills hlb some time after a line with this text. */
async function killedAfter(text: string, afterMs: number): Promise<void> {
  const words = ['play', 'bootstrap.yml', '--yes', '--view', 'lines', '--verbose'];
  const { code, stdout, stderr } = await runHlb(words, (line) => (line.includes(text) ? afterMs : undefined));
  expect(code, `${stdout}${stderr}`.slice(-6000)).toBeNull();
}

async function expectFinished(cluster: Cluster): Promise<void> {
  await deployWorkload(cluster.lab, io);
  await expectCluster(cluster, standard);
}

const parts: Readonly<Record<string, () => Promise<void>>> = {
  killed: async () => {
    const cluster = await newHosts(standard, versions.older);
    await killedAfter('Start the balancer with a kubelet that has no cluster', 1000);
    await killedAfter('[cp3] kubeadm join', 1000);
    await killedAfter('PLAY [Make the balancers verify', 1000);
    await exits(0, 'apply');
    await expectFinished(cluster);
  },

  'ten in a row': async () => {
    for (let count = 0; count < 10; count += 1) {
      const cluster = await newHosts(standard, count % 2 === 0 ? versions.newer : versions.older);
      await exits(0, 'apply --verbose');
      await expectDnsSpread(cluster);
      await expectFinished(cluster);
    }
  },
};

describe('a creation succeeds', skipFor(noKubernetesReason()), () => {
  afterAll(() => (process.env['HLB_KEEP_LAB'] === undefined ? labGone(labName) : undefined));

  for (const [part, run] of selected(Object.entries(parts), ([name]) => name)) it(part, { meta: { part } }, run);
});
