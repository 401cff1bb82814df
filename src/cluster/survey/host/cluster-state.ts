import { z } from 'zod';
import { type Answer, answered, type Etcd, type KubeNode, type Leaders, unanswered } from '../state.ts';
import { versionIn, versionText } from '../../upgrade/versions.ts';
import { etcdLookOf } from '../../../ha/etcd-status.ts';
import type { CommandFact, CommandQuery } from '../../../host/observation.ts';
import { adminKubeconfig } from '../../../module/kubernetes.ts';
import { kubectlList, kubectlObject, kubectlQuery } from '../../../modules/lib/kubectl.ts';
import { cordonMark, internalAddresses, isReady, NodeObject } from '../../kubelet/host/node-object.ts';

/** The questions to the API and to etcd, and what their answers mean. */

export const systemObject = (kind: string, ...names: readonly string[]): CommandQuery =>
  kubectlQuery(adminKubeconfig, ['--namespace=kube-system', 'get', kind, ...names, '--ignore-not-found', '-o', 'json']);

export const clusterVersionQuery = (kubeconfig: string): CommandQuery =>
  kubectlQuery(kubeconfig, ['--namespace=kube-system', 'get', 'configmap', 'kubeadm-config', '-o', 'json']);

const ConfigMap = z.looseObject({ data: z.looseObject({ ClusterConfiguration: z.string() }) });

export function clusterVersionOf(fact: CommandFact): Answer<string> {
  const config = kubectlObject(fact, ConfigMap);
  if (!config.ok) return unanswered(`kubectl did not read the configuration of the cluster: ${config.error}`);
  const version = versionIn(/^kubernetesVersion: .*$/m.exec(config.value?.data.ClusterConfiguration ?? '')?.[0] ?? '');
  return version === undefined
    ? unanswered('The configuration of the cluster names no version')
    : answered(versionText(version));
}

/** Asks for the Node of this name, or for all. */
export const kubeNodesQuery = (name: string | undefined): CommandQuery =>
  kubectlQuery(adminKubeconfig, [
    'get',
    ...(name === undefined ? ['nodes'] : ['node', name, '--ignore-not-found']),
    '-o',
    'json',
  ]);

const NodeList = z.looseObject({ items: z.array(NodeObject) }).transform(({ items }) => items);
const OneNode = NodeObject.transform((node) => [node]);

export function kubeNodesOf(fact: CommandFact, name: string | undefined): Answer<Record<string, KubeNode>> {
  const nodes = kubectlObject<NodeObject[]>(fact, name === undefined ? NodeList : OneNode);
  if (!nodes.ok) return unanswered(`kubectl did not list the nodes: ${nodes.error}`);
  if (nodes.value === undefined && name === undefined)
    return unanswered('kubectl did not list the nodes: it printed nothing');
  return answered(Object.fromEntries((nodes.value ?? []).map((node) => [node.metadata.name, stateOf(node)])));
}

/** https://kubernetes.io/docs/reference/node/node-status/#condition */
const pressureTypes = ['DiskPressure', 'MemoryPressure', 'PIDPressure', 'NetworkUnavailable'];

function stateOf(node: NodeObject): KubeNode {
  const { labels, annotations, creationTimestamp } = node.metadata;
  const { status = 'Unknown', message = '' } = node.status.conditions.find(({ type }) => type === 'Ready') ?? {};
  const pressures = node.status.conditions
    .filter((one) => one.status === 'True' && pressureTypes.includes(one.type))
    .map((one) => `${one.type} (${one.message})`);
  const { bootID } = node.status.nodeInfo;
  const cpu = node.status.capacity?.['cpu'];
  return {
    ...(pressures.length > 0 && { pressures }),
    ...(bootID ? { boot_id: bootID } : {}),
    ...(creationTimestamp ? { created_at: Date.parse(creationTimestamp) } : {}),
    ready: isReady(node),
    ...(!isReady(node) && { problem: { message, silent: status === 'Unknown' } }),
    version: node.status.nodeInfo.kubeletVersion,
    addresses: internalAddresses(node),
    cordoned_by_hlb: labels[cordonMark] !== undefined,
    ...(node.status.allocatable && { allocatable: node.status.allocatable }),
    ...(cpu !== undefined && cpu === node.status.allocatable?.['cpu'] && { reserves_nothing: true }),
    labels,
    annotations,
    taints: node.spec.taints.map(({ key, value, effect }) => ({ key, value, effect })),
  };
}

export const leasesQuery = kubectlQuery(adminKubeconfig, ['--namespace=kube-system', 'get', 'leases', '-o', 'json']);

const LeaseList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      spec: z.object({ renewTime: z.string().default(''), leaseDurationSeconds: z.int().default(15) }).prefault({}),
    }),
  ),
});

/** `now` is in seconds. */
export function leadersOf(fact: CommandFact, now: number): Answer<Leaders> {
  const list = kubectlList(fact, LeaseList);
  if (!list.ok) return unanswered(`kubectl did not list the leases: ${list.error}`);
  const leases = list.value.items
    .filter(({ metadata }) => ['kube-controller-manager', 'kube-scheduler'].includes(metadata.name))
    .map(({ metadata: { name }, spec }) => ({
      name,
      renewed_at: Date.parse(spec.renewTime) || 0,
      seconds: spec.leaseDurationSeconds,
    }));
  return answered({ now: Math.floor(now * 1000), leases });
}

/** Decodes the answer to `etcdQuery`. */
export function etcdOf(fact: CommandFact): Answer<Etcd> {
  const look = etcdLookOf(fact);
  if (look.kind === 'unknown') return unanswered(`etcd gave no answer: ${look.reason}`);
  const voters = look.members.filter(({ learner }) => !learner);
  return answered({
    members: look.members.map((one) => ({ ...one, addresses: [...one.addresses], problem: one.problem ?? '' })),
    voting: voters.length,
    healthy: voters.filter(({ healthy }) => healthy).length,
  });
}
