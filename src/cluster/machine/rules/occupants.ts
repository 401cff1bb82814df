import { ignoresCheck, prepares } from '../../model/machine/inputs.ts';
import type { IntrusionRule, MachineRule, MachineView } from './rule.ts';

/** Files, data, ports and a containerd of the operator's that are in the way of a new node. */

const isNew = ({ before, state }: MachineView): boolean => prepares(before) && !state.joined;

export const foreignFiles: IntrusionRule = (view) =>
  (isNew(view) ? view.state.occupants.foreign_files : []).map((name) => ({
    kind: 'file',
    name,
    action: 'replace',
    why: 'A node needs that path, and hlb has not written the file',
  }));

/** Returns the lines with the name of the shared address that hlb has not written. It uses the node's address for a while. */
function foreignHostsLines({ cluster, node, state }: MachineView): readonly (readonly string[])[] {
  const own = [cluster.vip_address, node.node_address];
  const lines = node.is_node ? state.occupants.hosts_lines : [];
  return lines.filter(([address = '', ...names]) => names.length > 1 || !own.includes(address));
}

/** The playbooks replace the last line that ends with the name. */
const replacedLine = ({ cluster, state }: MachineView) =>
  state.occupants.hosts_lines.findLast((words) => words.at(-1) === cluster.vip_name);

export const replacedHostsLine: IntrusionRule = (view) =>
  foreignHostsLines(view)
    .filter((words) => words === replacedLine(view))
    .map((words) => ({
      kind: 'file',
      name: '/etc/hosts',
      action: 'replace',
      why: `Only its line "${words.join(' ')}" would change, to "${view.cluster.vip_address} ${view.cluster.vip_name}"`,
    }));

export const otherSharedAddress: MachineRule = (view) =>
  foreignHostsLines(view)
    .filter((words) => words !== replacedLine(view) && words[0] !== view.cluster.vip_address)
    .map(([address = '']) => ({
      refuses: true,
      reason: `/etc/hosts resolves ${view.cluster.vip_name} to ${address}, expected ${view.cluster.vip_address}`,
      advice: `remove ${view.cluster.vip_name} from that line`,
    }));

/** No setting allows hlb to remove the data, which may be the only copy. */
export const foreignEtcdData: MachineRule = (view) => {
  const { begun, etcd_data: data } = view.state.occupants;
  const isIgnored = ignoresCheck(view.cluster, 'DirAvailable--var-lib-etcd');
  if (!isNew(view) || !view.node.is_control_plane || begun || data.length === 0 || isIgnored) return undefined;
  return {
    refuses: true,
    reason: `/var/lib/etcd must be empty on a new control plane, and it contains ${data.join(', ')}. Move the data away`,
    command: 'ls -l /var/lib/etcd',
  };
};

export const portsInUse: MachineRule = (view) => {
  const { cluster, node, state } = view;
  const isOwn = (port: number): boolean =>
    port === cluster.lb_port || port === node.lb_health_port ? state.occupants.own_balancer : state.occupants.begun;
  return (isNew(view) ? state.ports_in_use : [])
    .filter((port) => !isOwn(port) && !ignoresCheck(cluster, `Port-${port}`))
    .map((port) => ({
      refuses: true,
      reason: `port ${port} is in use, and bootstrap.yml needs it`,
      command: `ss -ltnp 'sport = :${port}'`,
    }));
};

/** On a node that has joined, only configure.yml changes containerd, and the module `containerd` checks it there. */
const isPrepared = (view: MachineView): boolean => view.node.is_node && isNew(view);

/** A running containerd hides a damaged file or a masked unit until the next boot. */
export const unusableContainerd: MachineRule = (view) => {
  const { problem } = view.state.containerd;
  const mustStart = isPrepared(view) || (view.state.joined && view.before === 'maintenance');
  return problem !== '' && mustStart ? { refuses: true, reason: problem } : undefined;
};

export const containerdIntrusions: IntrusionRule = (view) => (isPrepared(view) ? view.state.containerd.intrusions : []);
