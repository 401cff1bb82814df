import { vi } from 'vitest';
import { z } from 'zod';
import { messageOf } from '../../../src/core/result.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { log } from '../operator.ts';
import { cutPower, powerOn } from '../power.ts';
import { controlPlane, nodes } from './fault.ts';
import { restoreFiles } from './files.ts';
import { superKubectl } from './kubectl.ts';
import { restoreObjects } from './objects.ts';
import { formatFinding, type Planner } from './plan.ts';

// Whether the cluster works, judged without hlb, and the way back to a cluster that does.

const Time = z.string().transform(Date.parse);
const Container = z.object({
  state: z.object({
    running: z.object({ startedAt: Time }).optional(),
    waiting: z.object({ reason: z.string().optional() }).optional(),
  }),
});

/** The fields of Nodes, Pods, Leases and workloads that show whether they work. */
const Item = z.object({
  kind: z.string(),
  metadata: z.object({ name: z.string(), namespace: z.string().optional(), deletionTimestamp: z.string().optional() }),
  spec: z.object({
    nodeName: z.string().optional(),
    replicas: z.number().optional(),
    renewTime: Time.optional(),
  }),
  status: z
    .object({
      conditions: z.array(z.object({ type: z.string(), status: z.string() })).optional(),
      containerStatuses: z.array(Container).optional(),
    })
    .optional(),
});
type Item = z.output<typeof Item>;

const isReady = ({ status }: Item): boolean =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;

const hasContainer = ({ status }: Item, matches: (one: z.output<typeof Container>) => boolean): boolean =>
  status?.containerStatuses?.some(matches) === true;

const leaders = ['kube-controller-manager', 'kube-scheduler'];
const staticPods = ['etcd', 'kube-apiserver', ...leaders].map((name) => `${name}-${controlPlane}`);

/** The API keeps the last status from before a power cut, so a container counts only if it has started since then. */
interface Since {
  readonly renewed?: number;
  readonly started?: number;
}

async function readHealth(cluster: Cluster, { renewed = Date.now() - 15_000, started = 0 }: Since) {
  const words = ['get', 'nodes,pods,leases,deployments,daemonsets', '--namespace=kube-system', '--output=json'];
  const { items } = z.object({ items: z.array(Item) }).parse(JSON.parse(await superKubectl(cluster, words)));
  const all = (kind: string): readonly Item[] => items.filter((item) => item.kind === kind);
  const names = (some: readonly Item[]): readonly string[] => some.map(({ metadata }) => metadata.name);
  const nodeNames = names(all('Node'));
  // The pods of a deleted Node stay listed for about a minute.
  const pods = all('Pod').filter(
    ({ metadata, spec }) =>
      metadata.deletionTimestamp === undefined && ['', ...nodeNames].includes(spec.nodeName ?? ''),
  );
  const isUp = (pod: Item): boolean =>
    isReady(pod) && hasContainer(pod, ({ state }) => (state.running?.startedAt ?? -1) >= started);
  const wanted = [
    ...[...staticPods, ...nodes.map((node) => `haproxy-apiserver-lb-${node}`)].map((name) => ({ name, count: 1 })),
    ...[...all('Deployment'), ...all('DaemonSet')].map(({ metadata, spec }) => ({
      name: metadata.name,
      count: spec.replicas ?? nodeNames.length,
    })),
  ];
  const renewing = names(all('Lease').filter(({ spec }) => (spec.renewTime ?? 0) >= renewed));
  const problems = [
    ...names(all('Node').filter((node) => !isReady(node))).map((name) => `the Node ${name} is not ready`),
    ...names(pods.filter((pod) => !isUp(pod))).map((name) => `the pod ${name} is not ready`),
    ...wanted
      .filter(({ name, count }) => names(pods).filter((pod) => pod.startsWith(name)).length < count)
      .map(({ name }) => `${name} lacks a pod`),
    ...leaders.filter((name) => !renewing.includes(name)).map((name) => `${name} has no leader`),
  ];
  const crashing = pods.filter((pod) => hasContainer(pod, ({ state }) => state.waiting?.reason === 'CrashLoopBackOff'));
  return { problems, backingOff: new Set(crashing.flatMap(({ spec }) => spec.nodeName ?? [])) };
}

/** Throws unless all Nodes and all pods of the system are ready, and the scheduler and the controller manager lead. */
export async function expectWorking(cluster: Cluster, since: Since = {}): Promise<void> {
  const { problems } = await readHealth(cluster, since);
  if (problems.length > 0) throw new Error(problems.join(', '));
}

export const waitFor = <T>(seconds: number, check: () => Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: seconds * 1000, interval: 1000 });

/** Cuts the power of the nodes, and boots them. Returns the time of the boot, in the whole seconds of Kubernetes. */
export async function powerCycle(cluster: Cluster): Promise<Required<Since>> {
  log('cutting the power');
  await cutPower(cluster, nodes);
  const time = Math.floor(Date.now() / 1000) * 1000;
  await powerOn(cluster);
  return { renewed: time, started: time };
}

async function waitUntilClean(cluster: Cluster, planner: Planner, since: Since, seconds: number): Promise<void> {
  let restarted = 0;
  await waitFor(seconds, async () => {
    await restoreObjects(cluster);
    const { problems, backingOff } = await readHealth(cluster, since);
    // kubelet waits up to five minutes before it starts a container that has crashed often. Its restart ends the wait.
    if (backingOff.size > 0 && Date.now() - restarted > 20_000) {
      restarted = Date.now();
      for (const node of backingOff) await cluster.ok(node, 'systemctl restart kubelet');
    }
    if (problems.length > 0) throw new Error(problems.join(', '));
    const { verdict, findings } = await planner.plan();
    if (verdict === 'reported' || verdict === 'failed') throw new Error(findings.map(formatFinding).join('; '));
    planner.ignore(findings);
  });
}

/** Undoes all faults, and boots the nodes, since programs that have started under a fault keep its effects. */
export async function recoverByBoot(cluster: Cluster, planner: Planner): Promise<void> {
  await restoreFiles(cluster);
  await waitUntilClean(cluster, planner, await powerCycle(cluster), 240);
}

/** Undoes all faults, and waits until the cluster works and the plan is clean. */
export async function recover(cluster: Cluster, planner: Planner): Promise<void> {
  await restoreFiles(cluster);
  await waitUntilClean(cluster, planner, { renewed: Date.now() }, 75).catch((error: unknown) => {
    log(`the cluster has not recovered: ${messageOf(error)}`);
    return recoverByBoot(cluster, planner);
  });
}

/** Undoes faults that should have had no effect on running programs. It needs a plan only if they had one. */
export async function undo(cluster: Cluster, planner: Planner): Promise<void> {
  await restoreFiles(cluster);
  try {
    await restoreObjects(cluster);
    await expectWorking(cluster);
  } catch (error) {
    log(`the fault has left an effect: ${messageOf(error)}`);
    await recover(cluster, planner);
  }
}
