import { layoutOf, type Placement, socketName } from './balancer-layout.ts';

/** How and where the balancer of a host runs. The defaults are those of the module `haproxy_config`. */
export interface BalancerPlace {
  readonly placement: Placement;
  /** The port that clients connect to. */
  readonly port: number;
  /** The port of /hlb-config and /hlb-servers on the loopback address. */
  readonly healthPort: number;
  readonly pod: string;
  readonly container: string;
  readonly unit: string;
}

export const defaultPlace: BalancerPlace = {
  placement: 'static_pod',
  port: 16443,
  healthPort: 16444,
  pod: 'haproxy-apiserver-lb',
  container: 'haproxy',
  unit: 'haproxy-apiserver-lb.service',
};

export function socketOf({ placement }: Pick<BalancerPlace, 'placement'>): string {
  return `${layoutOf(placement).socketDirectory}/${socketName}`;
}
