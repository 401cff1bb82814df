import { z } from 'zod';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';
import { type Answer, answered, type KubeNode, unanswered } from '../model/snapshot.ts';
import { kubectlObject, kubectlQuery } from './kubectl.ts';
import { cordonMark, internalAddresses, isReady, NodeObject } from './node-object.ts';

/** The question for the Node objects, and the state of each in the snapshot. */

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
