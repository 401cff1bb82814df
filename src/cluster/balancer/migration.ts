import { z } from 'zod';
import { defaultPlace } from '../model/balancer-place.ts';
import { podLayout, serviceLayout } from '../model/balancer-layout.ts';

/** The placements between which a running cluster can move: those where every node has a balancer of its own. */
export const nodePlacements = ['static_pod', 'service'] as const;
export type NodePlacement = (typeof nodePlacements)[number];

/** A balancer, as it runs on a node or as the inventory describes it. */
export interface Balancer {
  readonly placement: NodePlacement;
  /** The endpoint in the node's kubeconfig, such as 127.0.0.1:16443. */
  readonly endpoint: string;
  /** The checksum of the pod's manifest; undefined if there is none. */
  readonly manifest: string | undefined;
  /** Whether it is a service that runs as root. */
  readonly isRoot?: boolean;
  /** Whether hlb has yet to take it over. */
  readonly isForeign?: boolean;
}

export const BalancerMigration = z.object({
  due: z.boolean().meta({ description: 'Whether the node needs any step, also one that an interrupted run has left' }),
  from: z.enum(nodePlacements).meta({ description: 'How the balancer runs now' }),
  moves: z.boolean().meta({ description: 'Whether it moves between a static pod and a service' }),
  replaces: z
    .boolean()
    .meta({ description: 'Whether another haproxy takes its place, so that a stand-in must keep the port open' }),
  starts: z.boolean().meta({ description: 'Whether the balancer of the inventory must be installed and started' }),
  old_ports: z
    .array(z.int())
    .meta({ description: 'The port that the clients on the node still use; empty if it is that of the inventory' }),
  leftovers: z.array(z.string()).meta({ description: 'Files of the other placement, to remove afterwards' }),
});
export type BalancerMigration = z.output<typeof BalancerMigration>;

const unitFile = `/etc/systemd/system/${defaultPlace.unit}`;
export const leftoversFor: Readonly<Record<NodePlacement, readonly string[]>> = {
  static_pod: [unitFile, `${unitFile}.d`, serviceLayout.directory],
  service: [podLayout.directory, `/etc/tmpfiles.d/${defaultPlace.pod}.conf`],
};

const portOf = (endpoint: string): number => Number(endpoint.slice(endpoint.lastIndexOf(':') + 1));

/** Returns the steps that take a node from its running balancer to that of the inventory. */
export function balancerMigration(running: Balancer, wanted: Balancer, isUnfinished = false): BalancerMigration {
  // kubelet replaces the pod whenever its manifest is written, changed or removed.
  const replaces = running.manifest !== wanted.manifest || running.isRoot === true || running.isForeign === true;
  const moves = running.placement !== wanted.placement;
  // A service has no manifest that shows whether an interrupted run has finished its installation.
  const starts = replaces || wanted.placement === 'service';
  return {
    due: moves || starts || isUnfinished,
    from: running.placement,
    moves,
    replaces,
    starts,
    old_ports: running.endpoint === wanted.endpoint ? [] : [portOf(running.endpoint)],
    leftovers: [...leftoversFor[wanted.placement]],
  };
}
