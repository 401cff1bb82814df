import { isIP } from 'node:net';
import { sameAddress } from '../../core/address.ts';
import { advised } from '../model/advised.ts';
import { allows } from '../model/finding-codes.ts';
import { dataLines } from '../model/settings/inventory-data.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import {
  type ClusterSettings,
  compareNode,
  describeChange,
  describeEdit,
  evictsPods,
  linesThatKeep,
  type LiveNode,
  type NodeSettings,
} from '../model/labels-and-taints.ts';
import { commaSeparated } from '../model/settings/types.ts';
import { isHostAddress } from './identity.ts';
import type { Refusal } from '../membership/create-or-join.ts';
import { plannedSettings } from '../membership/planned-settings.ts';
import { type Finding, handEdits, repairing, type Work } from '../model/finding.ts';
import type { NodeView, Rule } from '../model/rule.ts';
import { otherNameText } from '../membership/node-names.ts';

/** The inventory names each Node. A host that could choose would get the certificate of another Node, or have that one drained. */

export const otherNodeName: Rule = ({ node, state }) =>
  node.is_node && state.joined && state.node_name !== node.node_name
    ? { kind: 'broken', reason: otherNameText(node.node_name, state.node_name) }
    : undefined;

export const deletedNodeText = (name: string): string =>
  `The cluster has no node "${name}". Restart kubelet there, which makes it again: "systemctl restart kubelet"`;

export const deletedNode: Rule = ({ node, api, kubeNode }) =>
  node.is_node && api.nodes.answered && kubeNode === undefined
    ? repairing('node', `The cluster has no node "${node.node_name}". A restart of kubelet makes it again`)
    : undefined;

/** The balancer of such a Node learns of no change of the API servers, and no guard counts it. */
export function unknownNodes(views: readonly NodeView[], lost: readonly Pick<NodeView, 'node'>[]): readonly Finding[] {
  const [first] = views;
  if (first === undefined || !first.api.nodes.answered) return [];
  const { nodes, etcd } = first.api;
  // Other rules report a host that claims a Node, and a control plane that only etcd knows.
  const known = new Set([
    ...[...views, ...lost].map(({ node }) => node.node_name),
    ...views.filter(({ state }) => state.joined).map(({ state }) => state.node_name),
    ...(etcd.answered ? etcd.value.members.map(({ name }) => name) : []),
    ...(first.cluster.allowed['host/unreachable'] ?? []),
  ]);
  return Object.keys(nodes.value)
    .filter((name) => !known.has(name))
    .map((host) => ({
      host,
      kind: 'broken',
      reason: `this Node has no host in the inventory, so no playbook visits it. Add its host to the group "workers". If its machine is gone, run "${advised`kubectl delete node ${host}`}"`,
    }));
}

/** Reports whether a Node has an address. A Node of an external cloud provider has none at first, which is no mistake. */
export const hasAddress = (addresses: readonly string[], wanted: string): boolean =>
  addresses.length === 0 || addresses.some((one) => sameAddress(one, wanted));

/**
 * `ansible_host` of a worker may be on a network for SSH alone. A change of `node_ips` is a changed setting of kubelet,
 * which has its own rule.
 */
export const otherNodeAddress: Rule = ({ node, kubeNode }) => {
  const { node_address: wanted } = node;
  const isBinding = node.is_control_plane || node.stated.includes('node_address');
  if (kubeNode === undefined || !isBinding || node.node_ips !== '' || isIP(wanted) === 0) return undefined;
  if (hasAddress(kubeNode.addresses, wanted)) return undefined;
  return {
    kind: 'drift',
    reason: `its Node has the address ${kubeNode.addresses.join(', ')}, and the inventory says ${wanted}. To move the Node, set "node_ips: ${wanted}" and run "hlb apply"`,
    keep: dataLines({ node_ips: kubeNode.addresses.join(',') }),
  };
};

/** A Node stays ready for most of a minute after its kubelet has fallen silent, and for ever if another machine reports it. */
function outdatedNode({ state: { health }, kubeNode }: NodeView): Work | undefined {
  const [address = ''] = commaSeparated(health?.kubelet?.node_ips ?? '').filter(isHostAddress);
  if (address !== '' && kubeNode !== undefined && !hasAddress(kubeNode.addresses, address))
    return {
      ...repairing(
        'kubelet',
        `its Node has the address ${kubeNode.addresses.join(', ')}, and its kubelet is given ${address}`,
      ),
      log: 'node-status',
    };
  const [own, reported] = [health?.kubelet?.boot_id, kubeNode?.boot_id];
  if (own === undefined || reported === undefined || own === reported) return undefined;
  const reason = `its Node reports the boot ID ${reported}, and the host has ${own}. Its kubelet has not reported since the host started, or another machine uses its name`;
  return { ...repairing('kubelet', reason), log: 'node-status' };
}

export const nodePressure: Rule = ({ kubeNode }) =>
  kubeNode?.ready === true && kubeNode.pressures !== undefined
    ? {
        kind: 'broken',
        reason: `its Node reports ${kubeNode.pressures.join(', ')}, so it gets no new pods. Give it what it lacks; a pressure ends five minutes later`,
      }
    : undefined;

export const nodeNotReady: Rule = (view) => {
  const { cluster, kubeNode } = view;
  if (kubeNode === undefined || kubeNode.ready) return outdatedNode(view);
  const { message = '', silent = false } = kubeNode.problem ?? {};
  const unreported = 'its Node is not ready, because its kubelet runs and does not report to the API';
  if (silent) return { ...repairing('kubelet', unreported), log: 'node-status' };
  if (!/NetworkReady=false/.test(message)) return { kind: 'broken', reason: `its Node is not ready: ${message}` };
  const code = 'pods/no-network';
  const reason = 'its Node is not ready, because it has no pod network';
  if (cluster.network_plugin !== 'none') return { kind: 'broken', code, playbook: 'bootstrap.yml', reason };
  return {
    // An inventory without a plugin and without DNS asks only for a control plane.
    kind: hasAddOn(cluster, 'coredns') ? 'broken' : 'warning',
    code,
    reason: `${reason}. Install or repair your network plugin, or name one with "network_plugin"`,
  };
};

/** A removed host joins again only by name, since the inventory may list it by mistake. */
const staysRemoved = ({ node, state }: Pick<NodeView, 'node' | 'state'>): boolean =>
  state.removed === true && !allows(node, 'node/removed');

export function removedRefusal(hosts: readonly Pick<NodeView, 'node' | 'state'>[]): Refusal | undefined {
  const name = hosts.find(staysRemoved)?.node.name;
  if (name === undefined) return undefined;
  return {
    message: `${name} was removed from the cluster`,
    help: `Delete it from the inventory. To join it again, add "--allow node/removed=${name}"`,
  };
}

export const notJoined: Rule = (view) => {
  const { node, state, clusterExists } = view;
  if (!node.is_node || state.joined) return undefined;
  const joins = node.is_control_plane ? 'add-control-plane.yml' : 'add-worker.yml';
  const playbook = clusterExists ? joins : 'bootstrap.yml';
  if (!staysRemoved({ node, state }))
    return { playbook, reason: 'it does not belong to the cluster yet', gets: plannedSettings(view) };
  return {
    kind: 'refused',
    playbook,
    allow: `node/removed=${node.name}`,
    reason: 'it was removed from the cluster. Delete it from the inventory, or join it again with this command',
  };
};

/** Within this time, a Node may be that of an interrupted join. */
const joinMs = 3_600_000;

/** A compromised worker could claim to be new, to get a bootstrap token and to lose the taints of its Node. */
function mayJoin({ node, state, kubeNode, api: { leaders } }: NodeView): boolean {
  if (node.is_control_plane || kubeNode === undefined || allows(node, 'node/reinstalled')) return true;
  return (
    state.unfinished === 'join' && leaders?.answered === true && leaders.value.now - (kubeNode.created_at ?? 0) < joinMs
  );
}

export const reinstalledWorker: Rule = (view) =>
  view.state.joined || mayJoin(view)
    ? undefined
    : {
        kind: 'broken',
        playbook: 'add-worker.yml',
        allow: `node/reinstalled=${view.node.name}`,
        reason:
          'it claims not to have joined, but its Node exists. Join it only if you have reinstalled it; otherwise it may be compromised',
      };

interface View {
  readonly cluster: ClusterSettings;
  readonly node: NodeSettings;
  readonly kubeNode: LiveNode | undefined;
}

/** Lists the labels and taints that differ from the inventory. `hlb apply` erases no hand edit. */
export const changedLabels = ({ cluster, node, kubeNode }: View): readonly Work[] => {
  if (kubeNode === undefined) return [];
  const playbook = 'configure.yml';
  const { changes, edits, record } = compareNode(cluster, node, kubeNode);
  const of = node.is_control_plane ? 'control plane' : 'worker';
  const due = changes.map((one): Work => {
    const effect = evictsPods(one) ? 'drains the pods that do not tolerate it' : 'restarts nothing';
    return { playbook, reason: describeChange(one), change: { of, effect } };
  });
  // With an outdated record, the next change of the inventory would look like a hand edit.
  if (changes.length === 0 && record.length > 0)
    due.push({ playbook, reason: 'hlb has to record which labels and taints it manages there' });
  return [...due, ...handEdits(edits.map(describeEdit), linesThatKeep(node, edits), 'drift/labels')];
};
