import { deployWorkload } from '../clients/workload.ts';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labFor } from '../rig/lab.ts';
import { expectCluster } from './final-state.ts';
import { changes, io, labName, listHosts, log, makeProject } from './operator.ts';
import { writeSettings } from './settings.ts';
import { versions } from './story.ts';

/** Returns the ways to the operator's lab, which gets every host that one of the clusters names. */
export function labWith(clusters: readonly Hosts[], balancers = 0) {
  const highest = (group: keyof Hosts): number =>
    Math.max(0, ...clusters.flatMap((hosts) => hosts[group]).map((name) => Number(name.replace(/\D/g, ''))));
  const shape = { controlPlanes: highest('control'), workers: highest('workers'), balancers };
  const k8sVersions = [versions.older, versions.newer].map((version) => version.slice(1));

  const lab = async (fresh: boolean): Promise<Cluster> =>
    clusterOn(await labFor(labName, { shape, fresh, k8sVersions }));

  async function newHosts(hosts: Hosts, version: string): Promise<Cluster> {
    log(`making a new lab for ${version}`);
    const cluster = await lab(true);
    makeProject(cluster.lab, version);
    writeSettings(0);
    await listHosts(cluster.lab, hosts);
    return cluster;
  }

  async function newCluster(hosts: Hosts, version: string): Promise<Cluster> {
    const cluster = await newHosts(hosts, version);
    await changes('bootstrap.yml');
    await deployWorkload(cluster.lab, io);
    await expectCluster(cluster, hosts);
    return cluster;
  }

  return { lab, newHosts, newCluster };
}
