import { expect, vi } from 'vitest';
import { namespace } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { expectHardened } from './hardening.ts';
import { kubectl, nodesOf, podsOf } from './objects.ts';
import { hlb, settings } from './operator.ts';
import { expectSettings } from './settings.ts';

export const namesOf = ({ control, workers }: Hosts): readonly string[] => [...control, ...workers].toSorted();
export const contactOf = ({ control }: Hosts): string => control[0] ?? '';

export async function expectNodes(cluster: Cluster, hosts: Hosts): Promise<void> {
  const version = settings().kubernetes_version;
  expect(await nodesOf(cluster, contactOf(hosts)), 'the nodes').toMatchObject(
    namesOf(hosts).map((name) => ({ name, ready: true, cordoned: false, version })),
  );
}

export async function expectEtcd(cluster: Cluster, hosts: Hosts): Promise<void> {
  const { stdout } = await cluster.etcdctl(contactOf(hosts), 'member list');
  const members = stdout.split('\n').flatMap((line) => line.split(', ')[2] ?? []);
  expect(members.toSorted(), 'the members of etcd').toEqual(hosts.control.toSorted());
  const health = await cluster.etcdctl(contactOf(hosts), 'endpoint health --cluster');
  expect(health.code, health.stdout + health.stderr).toBe(0);
}

export async function expectPods(cluster: Cluster, hosts: Hosts): Promise<void> {
  const names = namesOf(hosts);
  // The pods of a deleted Node stay listed for about a minute.
  const pods = (await podsOf(cluster, contactOf(hosts))).filter(
    ({ node, ended }) => !ended && (node === undefined || names.includes(node)),
  );
  const waiting = pods.filter(({ ready }) => !ready).map((pod) => `${pod.namespace}/${pod.name} on ${pod.node}`);
  expect(waiting, 'the pods that are not ready').toEqual([]);

  const probes = pods.filter((pod) => pod.namespace === namespace && pod.owner === 'DaemonSet');
  expect(probes, 'a probe pod on each node').toHaveLength(names.length);
  const script = [
    ...probes.map(({ address, node }) => `ping -c1 -W5 ${address} >/dev/null && echo ${node}`),
    'timeout 10 wget -qO /dev/null http://web && echo web',
  ].join('; ');
  for (const { name, node } of probes) {
    const words = `exec --namespace=${namespace} ${name} -- sh -c '${script}; true'`;
    const reached = (await kubectl(cluster, contactOf(hosts), words)).trim().split('\n');
    expect(reached.toSorted(), `what the pod on ${node} reaches`).toEqual([...names, 'web'].toSorted());
  }
}

/** Expects, without waiting, that CoreDNS has two ready pods on two nodes, and no third one that is still terminating. */
export async function expectDnsSpread(cluster: Cluster): Promise<void> {
  const pods = (await podsOf(cluster, 'cp1')).filter(({ name }) => name.startsWith('coredns-'));
  expect(pods, 'the pods of CoreDNS').toMatchObject([{ ready: true }, { ready: true }]);
  expect(new Set(pods.map(({ node }) => node)).size, 'the nodes of CoreDNS').toBe(2);
}

async function expectBalancers({ control }: Hosts): Promise<void> {
  const { code, stdout, stderr } = await hlb(['status']);
  const margin = `keeps ${control.length} of ${control.length} backends`;
  expect({ code, stdout }, stderr).toEqual({ code: 0, stdout: expect.stringContaining(margin) });
}

async function expectNothingDue(): Promise<void> {
  const { code, stdout, stderr } = await hlb(['plan']);
  expect({ code, stdout }, stderr).toEqual({ code: 0, stdout: 'No pending changes.\n' });
}

/**
 * Waits for a healthy cluster of exactly these hosts: ready nodes of the inventory's version, healthy members of etcd, ready
 * pods that reach the pods of all nodes and the workload's Service, every API server in every balancer, all settings in
 * effect, and nothing due.
 */
export async function expectCluster(cluster: Cluster, hosts: Hosts, limitMs = 240_000): Promise<void> {
  const end = Date.now() + limitMs;
  for (const check of [
    () => expectNodes(cluster, hosts),
    () => expectEtcd(cluster, hosts),
    () => expectPods(cluster, hosts),
    () => expectBalancers(hosts),
    () => expectSettings(cluster, hosts),
    () => expectHardened(cluster, hosts),
    expectNothingDue,
  ])
    await vi.waitFor(check, { timeout: Math.max(end - Date.now(), 60_000), interval: 2000 });
}
