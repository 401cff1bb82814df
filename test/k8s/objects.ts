import { z } from 'zod';
import type { Cluster } from '../rig/cluster.ts';

/** Runs kubectl on a control plane, expects that it succeeds, and returns its output. */
export const kubectl = (cluster: Cluster, host: string, words: string): Promise<string> =>
  cluster.ok(host, `timeout 60 kubectl --kubeconfig=/etc/kubernetes/admin.conf ${words}`);

const Conditions = z.array(z.object({ type: z.string(), status: z.string() })).default([]);
const isReady = (conditions: z.infer<typeof Conditions>): boolean =>
  conditions.some(({ type, status }) => type === 'Ready' && status === 'True');

const Node = z
  .object({
    metadata: z.object({ name: z.string() }),
    spec: z.object({ unschedulable: z.boolean().default(false) }),
    status: z.object({
      conditions: Conditions,
      nodeInfo: z.object({ kubeletVersion: z.string(), containerRuntimeVersion: z.string() }),
    }),
  })
  .transform(({ metadata, spec, status }) => ({
    name: metadata.name,
    ready: isReady(status.conditions),
    cordoned: spec.unschedulable,
    version: releaseOf(status.nodeInfo.kubeletVersion),
    runtime: status.nodeInfo.containerRuntimeVersion,
  }));

/** Returns "v1.34.3" of a version with the suffix of a build. */
export const releaseOf = (version: string): string => /v\d+\.\d+\.\d+/.exec(version)?.[0] ?? version;

const Pod = z
  .object({
    metadata: z.object({
      name: z.string(),
      namespace: z.string(),
      ownerReferences: z.array(z.object({ kind: z.string() })).default([]),
    }),
    spec: z.object({ nodeName: z.string().optional() }),
    status: z.object({ phase: z.string(), conditions: Conditions, podIP: z.string().optional() }),
  })
  .transform(({ metadata, spec, status }) => ({
    name: metadata.name,
    namespace: metadata.namespace,
    owner: metadata.ownerReferences[0]?.kind,
    node: spec.nodeName,
    address: status.podIP,
    ended: ['Succeeded', 'Failed'].includes(status.phase),
    ready: isReady(status.conditions),
  }));

async function list<T>(cluster: Cluster, host: string, what: string, item: z.ZodType<T>): Promise<readonly T[]> {
  const text = await kubectl(cluster, host, `get ${what} --output=json`);
  return z.object({ items: z.array(item) }).parse(JSON.parse(text)).items;
}

export const nodesOf = (cluster: Cluster, host: string): Promise<readonly z.infer<typeof Node>[]> =>
  list(cluster, host, 'nodes', Node);

export const podsOf = (cluster: Cluster, host: string): Promise<readonly z.infer<typeof Pod>[]> =>
  list(cluster, host, 'pods --all-namespaces', Pod);

/** Returns the IDs of the running containers with these names, in the order of the names. */
export const containersOf = (cluster: Cluster, host: string, names: readonly string[]): Promise<readonly string[]> =>
  Promise.all(names.map(async (name) => (await cluster.ok(host, `crictl ps -q --name '^${name}$'`)).trim()));

/** Lists the bootstrap tokens and the uploaded certificates. */
export async function joinSecretsOf(cluster: Cluster, host: string): Promise<readonly string[]> {
  const names = await kubectl(cluster, host, 'get secrets --namespace=kube-system --output=name');
  return names.split('\n').filter((name) => /bootstrap-token-|kubeadm-certs/.test(name));
}
