import { join } from 'node:path';
import { lastLines } from '../../../src/core/last-lines.ts';
import { messageOf } from '../../../src/core/result.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { hlb, listHosts, log } from '../operator.ts';
import { actions, type Fault, hosts, nodes, spare, withSpare } from './fault.ts';
import { restoreFiles } from './files.ts';
import { expectWorking, powerCycle, recoverByBoot, waitFor } from './health.ts';
import { superKubectl } from './kubectl.ts';
import { restoreObjects } from './objects.ts';
import type { Search } from './trials.ts';

// Shows that faults are harmless: with them in place, the nodes boot, pods work, and a new node joins.

async function play(...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await hlb(['play', '--yes', ...args]);
  if (code !== 0) throw new Error(/^.*(✖|error).*(\n.*)?/m.exec(stdout + stderr)?.[0] ?? lastLines(stdout + stderr, 3));
}

const smokeTest = (): Promise<void> => play(join(import.meta.dirname, 'smoke-test.yml'));
const removeSpare = (): Promise<void> => play('remove-worker.yml', '--limit', spare);

/** The pods of workloads are replaced too, since some faults affect only a new pod. */
async function restart(cluster: Cluster): Promise<void> {
  await superKubectl(cluster, [
    'delete',
    'pods',
    '--namespace=kube-system',
    '--selector=k8s-app',
    '--force',
    '--wait=false',
  ]);
  const boot = await powerCycle(cluster);
  const services = 'systemctl is-active containerd && systemctl is-active kubelet';
  for (const node of nodes) await waitFor(15, () => cluster.ok(node, services));
  await waitFor(90, () => expectWorking(cluster, boot));
}

async function joinSpare(cluster: Cluster): Promise<void> {
  await listHosts(cluster.lab, withSpare);
  await play('add-worker.yml', '--allow', `node/removed=${spare}`);
  await waitFor(60, () => expectWorking(cluster));
  await smokeTest();
}

/** The join comes last, because it writes some objects again, which would hide their faults from the other steps. */
const steps = { restart, 'smoke test': smokeTest, join: joinSpare, removal: removeSpare };

/** What an experiment has shown: why it failed, or else the step that has repaired a fault, by the fault's name. */
interface Shown {
  readonly failure?: string;
  readonly repairedBy: ReadonlyMap<string, string>;
}

/** Runs all steps under the faults, and undoes the faults. */
export async function experiment({ cluster, hlb: planner }: Search, faults: readonly Fault[]): Promise<Shown> {
  log(`=== experiment with ${faults.map(({ name }) => name).join(', ')}`);
  const fingerprints = new Map<Fault, string>();
  for (const fault of faults) {
    await fault.apply();
    fingerprints.set(fault, await fault.fingerprint());
  }
  const repairedBy = new Map<string, string>();
  for (const [name, step] of Object.entries(steps)) {
    try {
      await step(cluster);
    } catch (error) {
      const failure = `the ${name} fails: ${messageOf(error)}`;
      log(failure);
      if (step === joinSpare || step === removeSpare) {
        await restoreFiles(cluster);
        await restoreObjects(cluster);
        await waitFor(180, removeSpare);
        await listHosts(cluster.lab, hosts);
      }
      await recoverByBoot(cluster, planner);
      return { failure, repairedBy };
    }
    for (const [fault, before] of fingerprints)
      if (!repairedBy.has(fault.name) && (await fault.fingerprint()) !== before) repairedBy.set(fault.name, name);
  }
  await listHosts(cluster.lab, hosts);
  await restoreFiles(cluster);
  await restoreObjects(cluster);
  return { repairedBy };
}

/** Tries the removed and the damaged faults together, and halves each group that fails, in at most `most` experiments. */
export async function proveHarmless(search: Search, faults: readonly Fault[], most: number): Promise<void> {
  const queue = actions.map((action) => faults.filter((one) => one.action === action)).filter((one) => one.length > 0);
  let needsBoot = false;
  // The loop also visits the groups that it appends.
  for (const [at, group] of queue.entries()) {
    if (at >= most) break;
    const { failure, repairedBy } = await experiment(search, group);
    needsBoot = failure === undefined;
    for (const fault of group) {
      const repair = repairedBy.get(fault.name);
      const detail =
        failure ?? (repair === undefined ? 'restart, smoke test and join pass' : `the ${repair} repairs it`);
      const verdict = failure === undefined ? 'harmless' : group.length === 1 ? 'harmful' : 'suspect';
      search.results.record(fault, { proof: { verdict, detail } });
    }
    if (failure === undefined || group.length === 1) continue;
    const sorted = group.toSorted((one, other) => one.subject.localeCompare(other.subject));
    const half = Math.ceil(sorted.length / 2);
    queue.push(sorted.slice(0, half), sorted.slice(half));
  }
  if (needsBoot) await recoverByBoot(search.cluster, search.hlb);
}
