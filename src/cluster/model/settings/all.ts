import { z } from 'zod';
import { addons } from './addons.ts';
import { balancers } from './balancers.ts';
import { checks } from './checks.ts';
import { cluster } from './cluster.ts';
import { containerd } from './containerd.ts';
import { dns } from './dns.ts';
import { kubernetes } from './kubernetes.ts';
import { maintenance } from './maintenance.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { listed, type Setting } from './setting.ts';

/** The sections of the reference, by their headings. */
export const topics: Readonly<Record<string, { readonly ofCluster?: object; readonly ofHost?: object }>> = {
  Cluster: cluster,
  Balancers: balancers,
  Kubernetes: kubernetes,
  Nodes: nodes,
  'Container runtime': containerd,
  Network: network,
  DNS: dns,
  'Add-ons': addons,
  Maintenance: maintenance,
  'Checks of hosts': checks,
};

/** The settings that have one value in the whole cluster. */
export const ClusterSettings = z.object({
  ...cluster.ofCluster,
  ...balancers.ofCluster,
  ...kubernetes.ofCluster,
  ...network.ofCluster,
  ...dns.ofCluster,
  ...addons.ofCluster,
  ...maintenance.ofCluster,
  ...checks.ofCluster,
});
export type ClusterSettings = z.output<typeof ClusterSettings>;

/** The settings that may differ between groups and hosts. */
export const HostSettings = z.object({
  ...balancers.ofHost,
  ...kubernetes.ofHost,
  ...nodes.ofHost,
  ...containerd.ofHost,
  ...maintenance.ofHost,
  ...checks.ofHost,
});
export type HostSettings = z.output<typeof HostSettings>;

/** All settings by name. */
export const settings: ReadonlyMap<string, Setting> = new Map(
  [...listed(ClusterSettings.shape, false), ...listed(HostSettings.shape, true)].map((one) => [one.name, one]),
);
