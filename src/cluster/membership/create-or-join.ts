import { someOf } from '../../core/some-of.ts';
import { clustersByCa } from '../model/certificate.ts';
import type { NodeState } from '../model/snapshot.ts';

/** The traces of a kubeadm cluster on one host, and the readiness of its API server. */
export type MemberState = Pick<
  NodeState,
  'belongs' | 'joined' | 'unfinished' | 'api_ready' | 'problem' | 'ca' | 'endpoint_answers' | 'restoring'
>;

export interface Refusal {
  readonly message: string;
  readonly help: string;
}

export interface MembershipInput {
  /** All control planes, in the order of the inventory, regardless of `--limit`. */
  readonly controlPlanes: readonly string[];
  /** The state of each host by its name in the inventory. Hosts that were not asked or did not answer are missing. */
  readonly hosts: ReadonlyMap<string, MemberState>;
  readonly endpoint: string;
}

export type Membership =
  /** There is no cluster, so `contact` creates one, or completes the one that it has begun. */
  | { readonly kind: 'new'; readonly contact: string }
  | { readonly kind: 'existing' }
  | ({ readonly kind: 'refused' } & Refusal);

/**
 * Decides whether to create a cluster or to join one. A second cluster next to a running one would receive part of the
 * clients of every balancer. Therefore a host that did not answer is assumed to belong to a cluster.
 */
export function membershipOf({ controlPlanes, hosts, endpoint }: MembershipInput): Membership {
  const restoring = [...hosts].find(([, host]) => host.restoring !== undefined && !host.joined)?.[0];
  if (restoring !== undefined)
    return refused(`The restore of a backup has not finished on ${restoring}`, 'Run "hlb restore" again');
  const members = [...hosts].filter(([, host]) => host.belongs);
  const [first, second] = clustersByCa(members.map(([name, { ca }]) => [name, ca]));
  if (first !== undefined && second !== undefined) {
    return refused(
      `${someOf(first)} and ${someOf(second)} belong to different clusters: their certificate authorities differ`,
      'Decide which cluster holds your workloads, run "kubeadm reset" on the hosts of the other one, then run this playbook again',
    );
  }
  const unknown = controlPlanes.filter((name) => !hosts.has(name));
  const begun = members.find(([name, host]) => host.unfinished === 'init' && controlPlanes.includes(name))?.[0];
  if (begun !== undefined) return completion(begun, members, unknown);
  if (controlPlanes.some((name) => hosts.get(name)?.api_ready === true && hosts.get(name)?.unfinished === ''))
    return { kind: 'existing' };
  if (members.length > 0) {
    const states = members
      .filter(([name]) => controlPlanes.includes(name))
      .map(([name, { problem }]) => `${name}: ${problem}`);
    const unasked = unknown.map((name) => `${name}: not asked`);
    return refused(
      `${someOf(members.map(([name]) => name))} ${members.length === 1 ? 'belongs' : 'belong'} to a cluster, and no API server of the inventory is ready (${[...states, ...unasked].join('; ') || 'no control plane belongs to it'})`,
      'Bring one control plane back first ("crictl ps -a" and "journalctl -u kubelet" there say why it is down). If all are lost, run "hlb restore". To give the cluster up, run "kubeadm reset" on each of its hosts',
    );
  }
  if (unknown.length > 0) {
    return refused(
      `No host that answered belongs to a cluster, but ${someOf(unknown)} could not be asked and may belong to one`,
      'Make every control plane reachable and run without --limit, or take the missing ones out of the inventory',
    );
  }
  const answering = [...hosts].find(([, host]) => host.endpoint_answers);
  if (answering !== undefined) {
    return refused(
      `No host of the inventory belongs to a cluster, but an API server answers at ${endpoint}, asked from ${answering[0]}`,
      'Add the control planes after that endpoint to the group "control_plane", or give the new cluster another endpoint',
    );
  }
  const [creator] = controlPlanes;
  if (creator !== undefined) return { kind: 'new', contact: creator };
  return refused('The inventory has no host in the group "control_plane"', 'Put the control planes into that group');
}

/** `kubeadm init` restarts the control plane, so it runs again only where no other node can depend on it. */
function completion(
  begun: string,
  members: readonly (readonly [string, MemberState])[],
  unknown: readonly string[],
): Membership {
  const joined = members.filter(([, host]) => host.joined).map(([name]) => name);
  if (joined.length > 0) {
    return refused(
      `"kubeadm init" has not finished on ${begun}, but ${someOf(joined)} joined its cluster, which may be in use`,
      `Run the missing phases with "kubeadm init phase" on ${begun}, then remove /var/lib/kubelet/hlb-kubeadm-unfinished there. To give the cluster up, run "hlb reset"`,
    );
  }
  if (unknown.length === 0) return { kind: 'new', contact: begun };
  return refused(
    `"kubeadm init" has not finished on ${begun}, and ${someOf(unknown)} could not be asked and may belong to a cluster`,
    'Make every control plane reachable, or take the missing ones out of the inventory',
  );
}

const refused = (message: string, help: string): Membership => ({ kind: 'refused', message, help });
