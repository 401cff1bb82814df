import { afterAll, beforeAll, describe, expect, it, type TestContext } from 'vitest';
import { measure } from '../clients/cluster.ts';
import { type Cluster, until } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { expectCluster, namesOf } from './final-state.ts';
import { expectNoLoss, figuresOf, leaderElection, linesOf, withClients } from './losses.ts';
import { labWith } from './new-cluster.ts';
import { nodesOf } from './objects.ts';
import { exits, hasProject, io, labName, log, settings } from './operator.ts';
import { expectServers, killed } from './stories/reversible.ts';
import { standard, versions } from './story.ts';

const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
const { older, newer } = versions;
let cluster: Cluster;

/** Gives the image of the new API server on a host the content of the scheduler, so that its container cannot start. */
async function withBrokenServer(host: string, work: () => Promise<void>): Promise<void> {
  const [server, scheduler] = ['apiserver', 'scheduler'].map((name) => `registry.k8s.io/kube-${name}:${newer}`);
  await cluster.ok(host, `crictl pull ${scheduler} && ctr -n k8s.io images tag --force ${scheduler} ${server}`);
  try {
    await work();
  } finally {
    await cluster.ok(host, `ctr -n k8s.io images rm ${server}`);
  }
}

const cases: Readonly<Record<string, readonly [string, () => Promise<void>]>> = {
  rollback: [
    'a new API server that fails is rolled back, and the cluster stays on its old version',
    () =>
      withBrokenServer('cp1', async () => {
        const images = () => cluster.ok('cp1', 'grep -h image: /etc/kubernetes/manifests/*');
        const before = await images();
        expect(await exits(2, `upgrade ${newer}`)).toMatch(
          /runs\s+with\s+its\s+old\s+ones\s+again.*executable\s+file\s+not\s+found/s,
        );
        expect(await images()).toBe(before);
        await expectServers(cluster, older, older);
      }),
  ],

  undo: [
    'an undo begins with the API server that has failed, and takes back a kubelet that was installed',
    async () => {
      await exits(0, `upgrade ${newer} --reversible`);
      await cluster.ok('cp2', 'apt-get install -qy --allow-change-held-packages kubelet');
      expect(await cluster.ok('cp2', 'kubelet --version')).toContain(newer);
      await withBrokenServer('cp3', async () => {
        await cluster.ok('cp3', 'pkill -x kube-apiserver');
        await until('cp3 to be not ready', 180_000, async () =>
          (await nodesOf(cluster, 'cp1')).some(({ ready }) => !ready),
        );
        await exits(0, 'upgrade --undo');
      });
      await expectServers(cluster, older, older);
      expect(await cluster.ok('cp2', 'kubelet --version')).toContain(older);
    },
  ],

  finish: [
    'a reversible upgrade is finished, also after a kill',
    async () => {
      await exits(0, `upgrade ${newer} --reversible`);
      await killed('upgrade.yml', newer, 'finish=true');
      await exits(0, 'upgrade --finish');
      await expectServers(cluster, newer, newer);
      expect(settings().kubernetes_version).toBe(newer);
      await exits(3, 'upgrade --undo');
      await expectCluster(cluster, standard);
    },
  ],
};

describe('under all clients', skipFor(noKubernetesReason()), () => {
  beforeAll(async () => {
    const { lab, newCluster } = labWith([standard]);
    cluster = await (keeps && hasProject() ? lab(false) : newCluster(standard, older));
  }, 1_200_000);
  afterAll(() => (keeps ? undefined : labGone(labName)));

  for (const [part, [title, run]] of selected(Object.entries(cases), ([name]) => name))
    it(`${part}: ${title}`, { meta: { part } }, async ({ task }: TestContext) => {
      log(`=== ${part}`);
      const measurement = await measure(cluster.lab, { hosts: withClients(namesOf(standard)) }, io, run);
      for (const line of linesOf(measurement)) log(line);
      task.meta.evidence = { clients: figuresOf(measurement.reports) };
      expectNoLoss(measurement, leaderElection);
    });
});
