import { clustersByCa } from '../model/certificate.ts';
import { isMemberAt } from '../etcd/etcd-status.ts';
import { advised } from '../model/advised.ts';
import { allows } from '../model/finding-codes.ts';
import type { Answer, Unreachable } from '../model/snapshot.ts';
import { balancerMoves, endpointMoves, hasForeignBalancer } from '../balancer/rules.ts';
import { repairing, type Work } from '../model/finding.ts';
import type { NodeView, Rule } from '../model/rule.ts';

/** What keeps any host from working, in the order in which one causes the next. */

export const fullDisk: Rule = ({ state: { health } }) => {
  if (!health?.full_disk) return undefined;
  const { path, free_mb: free } = health.full_disk;
  return {
    kind: 'broken',
    reason: `its disk is full: ${path} has ${free} MB free. Make room there, see "${advised`du -xhd1 ${path} | sort -h`}"`,
  };
};

/** systemd already starts a unit again whenever it exits, so only one that is stopped gets a repair. */
const stoppedUnit = ({ state: { health } }: NodeView, unit: 'kubelet' | 'containerd'): Work => ({
  ...(health?.keeps_exiting?.includes(unit) === true
    ? { kind: 'broken', reason: `its ${unit} exits whenever it starts, and hlb has no repair for this cause` }
    : repairing(unit, `its ${unit} does not run`)),
  log: unit,
});

export const containerdDown: Rule = (view) => {
  const { node, state } = view;
  if (!node.is_node) return undefined;
  if (state.health?.containerd_stopped === true) return stoppedUnit(view, 'containerd');
  const reason =
    'its containerd runs without the CRI plugin, so kubelet cannot use it. Remove "cri" from disabled_plugins in /etc/containerd/config.toml, and restart containerd. If it is not listed there, "journalctl -u containerd" says why the plugin has failed';
  return state.health?.lacks_cri && { kind: 'broken', reason };
};

/** kubelet renews its certificate with the old one, so it cannot after the end of that. */
export const expiredKubelet: Rule = ({ node, state: { health } }) =>
  node.is_node && health?.kubelet_expired
    ? repairing('kubelet_certificate', `the certificate of its kubelet has expired on ${health.kubelet_expired}`)
    : undefined;

export const kubeletDown: Rule = (view) => {
  const { node, state } = view;
  if (!node.is_node || state.kubelet_healthy) return undefined;
  const damaged =
    'its kubelet does not run, and /var/lib/kubelet/config.yaml is missing or damaged. Correct that, or let hlb write it again from the inventory';
  return state.health?.kubelet_config_damaged === true
    ? repairing('kubelet_config', damaged)
    : stoppedUnit(view, 'kubelet');
};

/** Reports whether the host should have hlb's balancer where the inventory says, with no move or replacement pending. */
function hasSettledBalancer(view: NodeView): boolean {
  const { node, state, isEndpointUsed } = view;
  const isMoving = !isEndpointUsed || endpointMoves(view) || balancerMoves(view) || state.stand_in === true;
  return node.runs_balancer && !isMoving && !hasForeignBalancer(view);
}

export const deadBalancer: Rule = (view) =>
  view.state.health?.balancer_stopped === true && hasSettledBalancer(view)
    ? repairing('balancer', 'its balancer does not run')
    : undefined;

export const lostBalancerFiles: Rule = (view) => {
  const paths = view.state.health?.balancer_files;
  if (paths === undefined || !hasSettledBalancer(view)) return undefined;
  return {
    kind: 'broken',
    // Only bootstrap.yml sends the CA to a host that is no node.
    playbook: view.node.is_node ? 'update-backends.yml' : 'bootstrap.yml',
    reason: `its balancer cannot start again: ${paths.join(', ')} is missing or damaged`,
  };
};

/** due.yml compares a node's own balancer with the inventory, and finds the API servers that are drained there. */
export const silentEndpoint: Rule = ({ cluster, node, state }) => {
  if (node.runs_balancer || state.health?.endpoint_silent !== true) return undefined;
  const reason = `it reaches no API server at ${cluster.endpoint}, although one is ready`;
  if (cluster.lb_placement === 'none') return { kind: 'broken', reason: `${reason}. Repair what serves that address` };
  return { kind: 'broken', playbook: 'return-to-service.yml', reason };
};

/** A kube-vip that was killed leaves its address behind, and the nodes reach whichever host answers ARP last. */
export function contestedAddress(views: readonly NodeView[]): Rule {
  const holders = views.filter(({ state }) => state.health?.holds_vip === true).map(({ node }) => node.name);
  return ({ node }) =>
    holders.length > 1 && holders.includes(node.name)
      ? {
          kind: 'broken',
          reason: `the address of kube-vip is on ${holders.join(', ')}. Remove it with "ip address delete" from each host that does not hold this lease`,
          command: 'kubectl --namespace=kube-system get lease plndr-cp-lock',
        }
      : undefined;
}

export interface LostHost extends Pick<NodeView, 'cluster' | 'node' | 'api' | 'contact'> {
  readonly state: Unreachable;
}

const skipping = ({ name }: LostHost['node']): string =>
  `. If it stays off for a while, skip it with "--allow host/unreachable=${name}"`;

function hasLeft({ cluster, node, api: { nodes, etcd } }: LostHost): boolean {
  if (!node.is_control_plane || cluster.external_etcd !== null || !nodes.answered || !etcd.answered) return false;
  const isMember = etcd.value.members.some((member) => isMemberAt(member, [node.node_address]));
  const isNode = Object.entries(nodes.value).some(
    ([name, { addresses }]) => name === node.node_name || addresses.includes(node.node_address),
  );
  return !isMember && !isNode;
}

/** Proves that a machine runs. A ready Node does not: it stays ready for most of a minute after its machine has died. */
export const hasHealthyMember = ({ node, api: { etcd } }: Pick<LostHost, 'node' | 'api'>): boolean =>
  etcd.answered && etcd.value.members.some((member) => member.healthy && isMemberAt(member, [node.node_address]));

export function unreachableHost(host: LostHost): Work {
  const { node, state, contact } = host;
  if (node.skipped && !node.is_control_plane) {
    const reason =
      'it is skipped, and misses changes such as new API servers. When it returns, run "hlb apply" without host/unreachable';
    return { kind: 'warning', reason };
  }
  if (state.logged_in === true)
    return { kind: 'broken', code: 'host/unreadable', reason: `its state cannot be read: ${state.msg}` };
  const cause = `it cannot be reached: ${state.msg}`;
  if (state.rejected !== undefined)
    return { kind: 'broken', reason: `${cause}. The machine answers. ${state.rejected}` };
  // The playbooks that remove a host need the API.
  if (contact === undefined)
    return { kind: 'broken', reason: cause + (node.is_node && !node.is_control_plane ? skipping(node) : '') };
  if (hasHealthyMember(host))
    return { kind: 'broken', reason: `${cause}. Its etcd member is healthy, so the machine runs. Restore SSH access` };
  if (hasLeft(host))
    return {
      kind: 'broken',
      reason: `${cause}. It is not in the cluster: take it out of the inventory, or bring a machine up there`,
    };
  const reason = `${cause}. Bring it back, or take it out of the cluster if its machine is gone`;
  if (!node.is_node) return { kind: 'broken', reason };
  const removal = { kind: 'broken', limit: node.name, allow: `host/lost=${node.name}` } as const;
  return node.is_control_plane
    ? { ...removal, playbook: 'remove-control-plane.yml', reason }
    : { ...removal, playbook: 'remove-worker.yml', reason: reason + skipping(node) };
}

/** The rules of due work are silent without their facts, which must not be read as "nothing is due". */
export const missingAnswer: Rule = ({ node, state, api }) => {
  if (!node.is_node) return undefined;
  const ofControlPlane = node.is_control_plane ? [state.certificates, state.components] : [];
  const needed: readonly Answer<unknown>[] = [api.nodes, api.version, state.versions, ...ofControlPlane];
  const missing = needed.find((one) => !one.answered);
  return missing === undefined ? undefined : { kind: 'broken', reason: `its state cannot be read: ${missing.reason}` };
};

export const unprovenHost: Rule = ({ node, state: { health } }) =>
  (node.is_node ? (health?.unproven ?? []) : []).map((reason) => ({ kind: 'broken', reason }));

/** If this is allowed, the rule is silent, since the answer may never come. */
export const unprovenCluster: Rule = ({ node, contact, api: { objects, services, webhooks } }) => {
  const silent = [objects, services, webhooks].find((one) => one?.answered === false);
  if (node.name !== contact || silent?.answered !== false || allows(node, 'api/unproven')) return undefined;
  return { kind: 'broken', reason: `the health of the cluster cannot be shown: ${silent.reason}` };
};

export const pendingReboot: Rule = ({ node, state }) =>
  node.is_node && state.reboot_required
    ? { kind: 'optional', playbook: 'reboot-nodes.yml', reason: 'its packages ask for a reboot' }
    : undefined;

type Hosts = readonly Pick<NodeView, 'node' | 'state'>[];

function largestFirst(hosts: Hosts) {
  const joined = hosts.filter(({ node, state }) => node.is_control_plane && state.joined);
  const clusters = clustersByCa(joined.map(({ node, state }) => [node.name, state.ca]));
  return clusters.toSorted((one, other) => other.length - one.length);
}

/** As in `hlb status`, the cluster is that of most control planes. */
export const ownControlPlanes = (hosts: Hosts): readonly string[] => largestFirst(hosts)[0] ?? [];

export function otherCluster(views: Hosts): Rule {
  const [own = [], ...others] = largestFirst(views);
  const reason = `it belongs to another cluster: its CA is not that of ${own.join(', ')}. Correct the inventory, or reset the host`;
  return ({ node }) => (others.some((hosts) => hosts.includes(node.name)) ? { kind: 'broken', reason } : undefined);
}
