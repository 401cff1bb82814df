import type { BalancerPlace } from '../model/balancer-place.ts';
import type { Server } from './haproxy/config.ts';

/** A cluster as its inventory describes it. `clusterOf` creates it from variables. */
export interface Cluster {
  /** All API servers, with their host's name in the inventory and their own address. */
  readonly apiServers: readonly Server[];
  /**
   * The hosts that run a balancer, in the order of the inventory. Nodes that use an external balancer are not included.
   */
  readonly balancers: ReadonlyMap<string, BalancerPlace>;
  /** The address that control planes share through kube-vip. */
  readonly vip: string | undefined;
  /** The endpoint of the inventory, if hlb's balancers on other hosts serve it. */
  readonly balancedEndpoint?: string;
  /** Set if hlb runs no balancer, so that only the nodes can tell how they reach the API. */
  readonly hasNoBalancer?: true;
  /** The setting `endpoint_fails_over`. */
  readonly failsOver?: boolean;
  readonly hasExternalEtcd?: true;
  /** All hosts of the cluster, in the order of the inventory. */
  readonly hosts: readonly string[];
}
