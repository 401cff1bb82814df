import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, type TestContext, vi } from 'vitest';
import { stringify } from 'yaml';
import { measure } from '../clients/cluster.ts';
import type { ClientReport } from '../clients/report.ts';
import { deployWorkload } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { importKubeVip, kubeVipManifest, realKubeVip, vipOf } from './by-hand/kinds.ts';
import { namesOf } from './final-state.ts';
import { expectNoLoss, figuresOf, leaderElection, linesOf, type Tolerance, withClients } from './losses.ts';
import { labWith } from './new-cluster.ts';
import { changes, exits, hasProject, inventory, io, labName, log, projectFolder, set } from './operator.ts';
import { standard, versions } from './story.ts';

// The placements in which all nodes share one endpoint. The stories have a balancer on each node.

const keeps = process.env['HLB_KEEP_LAB'] !== undefined;

interface Placement {
  readonly name: string;
  readonly prepare: (cluster: Cluster) => Promise<void>;
  readonly endpoint: (cluster: Cluster) => string;
  /** The control plane whose removal the clients are most likely to notice. */
  readonly leaving: (cluster: Cluster) => Promise<string>;
  readonly tolerates: Tolerance;
}

async function holderOf(cluster: Cluster): Promise<string> {
  const holders: string[] = [];
  for (const host of standard.control)
    if ((await cluster.ok(host, `ip -o address show to ${vipOf(cluster)}`)) !== '') holders.push(host);
  expect(holders, 'the hosts that have the shared address').toHaveLength(1);
  return holders.join();
}

/** The restart must fail and say why, while the holder goes on answering. */
async function restartWithoutSuccessor(cluster: Cluster): Promise<void> {
  const holder = await holderOf(cluster);
  const others = standard.control.filter((host) => host !== holder);
  const signal = (name: string) =>
    Promise.all(others.map((host) => cluster.ok(host, `kill -${name} $(pidof kube-vip)`)));
  await signal('STOP');
  expect(await exits(2, `restart ${holder}`)).toContain('Expected another kube-vip to take over');
  await vi.waitFor(async () => expect(await holderOf(cluster)).toBe(holder), { timeout: 30_000, interval: 1000 });
  await signal('CONT');
}

const kubeVip: Placement = {
  name: realKubeVip === undefined ? 'kube-vip-double' : 'kube-vip',
  prepare: async (cluster) => {
    const install = 'apt-get update -qq && apt-get install -qy --no-install-recommends containerd';
    await Promise.all(standard.control.map((host) => cluster.ok(host, `${install} && systemctl start containerd`)));
    await importKubeVip(cluster, standard.control);
    set({ lb_placement: 'kube_vip', vip_address: vipOf(cluster) });
    if (realKubeVip !== undefined) return;
    const manifest = kubeVipManifest(vipOf(cluster)).replace(
      'path: /etc/kubernetes/admin.conf',
      'path: {{ kube_vip_kubeconfig }}\n      type: File',
    );
    writeFileSync(join(projectFolder, 'kube-vip.yaml'), manifest);
    set({ kube_vip_manifest: 'kube-vip.yaml' });
  },
  endpoint: (cluster) => `${vipOf(cluster)}:6443`,
  leaving: holderOf,
  // The next holder resets the lasting connections: those of two nodes and the watch, in each of three moves.
  tolerates: { counter: 'cut', kinds: ['balancer-http2', 'watch'], most: 9 },
};

const external: Placement = {
  name: 'external',
  prepare: async (cluster) => {
    const balancers = { hosts: { lb1: { ansible_host: cluster.address('lb1') } } };
    writeFileSync(inventory, stringify({ balancers }), { flag: 'a' });
    set({ lb_placement: 'external' });
  },
  endpoint: (cluster) => `${cluster.address('lb1')}:16443`,
  leaving: async () => 'cp1',
  tolerates: leaderElection,
};

async function clusterWith(placement: Placement): Promise<Cluster> {
  const { lab, newHosts } = labWith([standard], placement === external ? 1 : 0);
  if (keeps && hasProject()) return lab(false);
  const cluster = await newHosts(standard, versions.newer);
  await placement.prepare(cluster);
  await changes('bootstrap.yml');
  return cluster;
}

describe('a restart and a removal of control planes lose no request', skipFor(noKubernetesReason()), () => {
  afterAll(() => (keeps ? undefined : labGone(labName)));

  for (const placement of selected([kubeVip, external], ({ name }) => name))
    it(`with ${placement.name}`, { meta: { part: placement.name } }, async ({ task }: TestContext) => {
      log(`=== ${placement.name}`);
      const cluster = await clusterWith(placement);
      await deployWorkload(cluster.lab, io);
      const reports: ClientReport[] = [];
      const underClients = async (hosts: readonly string[], work: () => Promise<unknown>): Promise<void> => {
        const options = { hosts: withClients(hosts), endpoint: placement.endpoint(cluster) };
        const measurement = await measure(cluster.lab, options, io, work);
        for (const line of linesOf(measurement)) log(line);
        reports.push(...measurement.reports);
        task.meta.evidence = { clients: figuresOf(reports) };
        expectNoLoss(measurement, placement.tolerates);
      };
      await underClients(namesOf(standard), () => changes('restart-control-plane.yml', '-e', 'restart_all=true'));
      if (placement.name === 'kube-vip') {
        set({ kube_vip_services: true });
        await underClients(namesOf(standard), () => changes('configure.yml'));
        await underClients(namesOf(standard), () => restartWithoutSuccessor(cluster));
      }
      expect(await exits(0, 'plan')).toContain('No pending changes');
      const leaving = await placement.leaving(cluster);
      const staying = namesOf(standard).filter((host) => host !== leaving);
      await underClients(staying, () => changes('remove-control-plane.yml', '--limit', leaving));
      if (placement === kubeVip) expect(staying).toContain(await holderOf(cluster));
    });
});
