import { closeSync, fstatSync, openSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { leaderOf } from '../../src/lab/host.ts';
import { labUp } from '../../src/lab/lab.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { isAlive } from '../../src/lab/processes.ts';
import { readState } from '../../src/lab/state.ts';
import { type Cluster, until } from '../rig/cluster.ts';
import { io } from '../rig/lab.ts';

// Power cuts of lab hosts. Afterwards kubelet starts without an API server, and behaves differently until it has reached one.

const places = labPlaces(process.env);

/** Kills the first process of each host, and with it all others. No program shuts down, and the disks stay as they are. */
export async function cutPower({ lab }: Cluster, hosts: readonly string[]): Promise<void> {
  const files = labFiles(places, lab.name);
  const leaders = hosts.map((host) => {
    const leader = leaderOf(files, host);
    if (leader === undefined) throw new Error(`Expected ${host} to run before its power is cut`);
    return leader;
  });
  for (const leader of leaders) process.kill(leader, 'SIGKILL');
  await until(`${hosts.join(', ')} to be off`, 60_000, async () => areOff({ lab }, hosts));
}

export const areOff = ({ lab }: Pick<Cluster, 'lab'>, hosts: readonly string[]): boolean =>
  !hosts.flatMap((host) => readState(places, lab.name)?.supervisors[host] ?? []).some(isAlive);

/** Boots every host of the lab that is off, and waits until it accepts logins. */
export async function powerOn({ lab }: Cluster): Promise<void> {
  const state = readState(places, lab.name);
  if (state === undefined) throw new Error(`Expected a lab named ${lab.name}`);
  const project = dirname(dirname(dirname(lab.inventory)));
  const up = await labUp({ provider: 'nspawn', name: lab.name, project, shape: state.shape }, io);
  if (!up.ok) throw new Error(up.error.message);
}

/** Returns etcd's data directory of a host on this machine, where it can be changed while the host is off. */
export const etcdFolder = ({ lab }: Cluster, host: string): string => labFiles(places, lab.name).host(host).etcd;

/** Damages the database of a host that is off, as if its disk had written only the two pages of the header. */
export function damageDatabase(cluster: Cluster, host: string): void {
  const headerBytes = 2 * 4096;
  const file = openSync(join(etcdFolder(cluster, host), 'member/snap/db'), 'r+');
  const zeros = Buffer.alloc(fstatSync(file).size - headerBytes);
  writeSync(file, zeros, 0, zeros.length, headerBytes);
  closeSync(file);
}

/** Cuts the power of hosts, damages the databases of some, and boots them. Returns when each damaged etcd has crashed. */
export async function powerCut(
  cluster: Cluster,
  hosts: readonly string[],
  damaged: readonly string[] = [],
): Promise<void> {
  await cutPower(cluster, hosts);
  for (const host of damaged) damageDatabase(cluster, host);
  await powerOn(cluster);
  const crashed = `crictl logs $(crictl ps -a -q --name '^etcd$' | head -n 1) 2>&1 | grep -Eq 'panic|fatal'`;
  for (const host of damaged)
    await until(`etcd of ${host} to crash`, 120_000, async () => (await cluster.run(host, crashed)).code === 0);
}
