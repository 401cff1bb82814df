import { z } from 'zod';
import { balancers } from './balancers.ts';
import { checks } from './checks.ts';
import { cluster } from './cluster.ts';
import { containerd } from './containerd.ts';
import { kubernetes } from './kubernetes.ts';
import { maintenance } from './maintenance.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { listed, type Setting } from './setting.ts';

/** The settings that have one value in the whole cluster. */
export const ClusterSettings = z.object({
  ...cluster.ofCluster,
  ...balancers.ofCluster,
  ...kubernetes.ofCluster,
  ...nodes.ofCluster,
  ...network.ofCluster,
  ...maintenance.ofCluster,
  ...checks.ofCluster,
});
export type ClusterSettings = z.output<typeof ClusterSettings>;

/** The settings that may differ between groups and hosts. */
export const HostSettings = z.object({
  ...cluster.ofHost,
  ...balancers.ofHost,
  ...kubernetes.ofHost,
  ...nodes.ofHost,
  ...containerd.ofHost,
  ...network.ofHost,
  ...maintenance.ofHost,
  ...checks.ofHost,
});
export type HostSettings = z.output<typeof HostSettings>;

/** All settings by name. */
export const settings: ReadonlyMap<string, Setting> = new Map(
  [...listed(ClusterSettings.shape, false), ...listed(HostSettings.shape, true)].map((one) => [one.name, one]),
);
