import { z } from 'zod';
import { ClusterModel } from '../model/settings/model.ts';
import { externalEtcd } from '../model/settings/types.ts';

/** The ports that the hosts of a cluster need of each other, and which host tests which of them. */

export const PortCluster = ClusterModel.pick({
  api_port: true,
  lb_placement: true,
  lb_port: true,
  network_plugin: true,
}).extend({
  api_servers: ClusterModel.shape.api_servers.default([]),
  pod_subnet: ClusterModel.shape.pod_subnet.default(''),
  external_etcd: externalEtcd.nullish(),
});
export type PortCluster = z.output<typeof PortCluster>;

const Protocol = z.enum(['tcp', 'udp']);

/** A firewall that drops or rejects some packets. `place` is the zone of firewalld, or the family, table and chain of nftables. */
export const Firewall = z.object({
  name: z.enum(['ufw', 'firewalld', 'nftables', 'iptables']),
  direction: z.enum(['input', 'output']),
  place: z.string(),
});
export type Firewall = z.output<typeof Firewall>;

export const PortHost = z.object({
  name: z.string(),
  /** Empty if the host does not have its `node_address`. */
  address: z.string(),
  prefix: z.int(),
  is_node: z.boolean(),
  is_control_plane: z.boolean(),
  runs_balancer: z.boolean(),
  joined: z.boolean(),
  firewalls: z.array(Firewall),
});
export type PortHost = z.output<typeof PortHost>;
type Roles = Pick<PortHost, 'is_node' | 'is_control_plane' | 'runs_balancer'>;

export const Probe = z.object({ to: z.string(), address: z.string(), port: z.int(), protocol: Protocol });
export type Probe = z.output<typeof Probe>;

/** `refused`: nothing listens, or a firewall pretends so. `sent`: a datagram, whose arrival only the other host knows. */
export const outcomes = ['open', 'refused', 'rejected', 'dropped', 'sent', 'unknown'] as const;

/** What one host found out about others, and then about its own ports. */
export const Tested = z.object({
  name: z.string(),
  probes: z.array(Probe.extend({ outcome: z.enum(outcomes) })).default([]),
  listening: z.array(z.int()).default([]),
  silent: z.array(z.int()).default([]),
});
export type Tested = z.output<typeof Tested>;

export interface NeededPort {
  readonly port: number;
  readonly protocol: z.output<typeof Protocol>;
  readonly of: string;
  /** `all` includes the hosts that run only a balancer. */
  readonly from: 'all' | 'nodes' | 'control_planes';
  /** False for the port of a network plugin, whose values may choose another. */
  readonly isCertain: boolean;
}

/**
 * https://docs.cilium.io/en/stable/operations/system_requirements/#firewall-rules
 * https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements#network-requirements
 * https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md#firewalls
 */
const pluginPorts: Readonly<Record<string, { readonly udp: number; readonly tcp?: number }>> = {
  cilium: { udp: 8472, tcp: 4240 },
  calico: { udp: 4789, tcp: 5473 },
  flannel: { udp: 8472 },
};

const certain = (port: number, of: string, from: NeededPort['from']): NeededPort => ({
  port,
  protocol: 'tcp',
  of,
  from,
  isCertain: true,
});

/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
export function neededPorts(cluster: PortCluster, host: Roles): readonly NeededPort[] {
  const ofControlPlane = [
    certain(cluster.api_port, 'API server', 'all'),
    ...(cluster.external_etcd ? [] : [2379, 2380]).map((port) => certain(port, 'etcd', 'control_planes')),
  ];
  const ofPlugin = (['udp', 'tcp'] as const).flatMap((protocol): readonly NeededPort[] => {
    const port = pluginPorts[cluster.network_plugin]?.[protocol];
    return port === undefined ? [] : [{ port, protocol, of: cluster.network_plugin, from: 'nodes', isCertain: false }];
  });
  return [
    ...(host.is_control_plane ? ofControlPlane : []),
    ...(host.is_node ? [certain(10_250, 'kubelet', 'control_planes'), ...ofPlugin] : []),
    ...(host.runs_balancer && cluster.lb_placement === 'external'
      ? [certain(cluster.lb_port, 'balancer', 'nodes')]
      : []),
  ];
}

export function clientsOf<Host extends Roles>(hosts: readonly Host[]): Record<NeededPort['from'], readonly Host[]> {
  return {
    all: hosts.filter((one) => one.is_node || one.runs_balancer),
    nodes: hosts.filter((one) => one.is_node),
    control_planes: hosts.filter((one) => one.is_control_plane),
  };
}

/** Up to this number of hosts, every control plane tests every kubelet. */
const smallCluster = 20;

/**
 * Returns the probes of each host. Their number grows in proportion to the hosts: every host tests the control planes and
 * the balancers, but a port that all nodes have is tested by one other node, or by one control plane.
 */
export function plannedProbes(cluster: PortCluster, hosts: readonly PortHost[]): Record<string, Probe[]> {
  const probes = new Map(hosts.map(({ name }): [string, Probe[]] => [name, []]));
  const clients = clientsOf(hosts);
  for (const [index, target] of hosts.entries()) {
    if (target.address === '') continue;
    for (const { port, protocol, from, isCertain } of neededPorts(cluster, target)) {
      const all = clients[from];
      const isSampled = !isCertain || (!target.is_control_plane && target.is_node && hosts.length > smallCluster);
      const next = [all[(index + 1) % all.length], all[index % all.length]].find((one) => one !== target);
      for (const source of isSampled ? [next] : all)
        if (source !== undefined && source !== target)
          probes.get(source.name)?.push({ to: target.name, address: target.address, port, protocol });
    }
  }
  // The control planes that --limit excludes.
  for (const { name, address, port } of cluster.api_servers.filter((one) => !probes.has(one.name)))
    for (const source of clients.all.filter(({ joined }) => !joined))
      probes.get(source.name)?.push({ to: name, address, port, protocol: 'tcp' });
  return Object.fromEntries(probes);
}
