/** The paths of a balancer's files, on the host and inside haproxy's container. */
export interface BalancerLayout {
  /**
   * The directory of all files. The pod mounts the whole directory, because a single mounted file would stay the old
   * one after a rename.
   */
  readonly directory: string;
  /** The same directory, as haproxy sees it. */
  readonly inside: string;
  readonly socketDirectory: string;
}

export type Placement = 'static_pod' | 'service' | 'external';

export const podLayout: BalancerLayout = {
  directory: '/etc/kubernetes/haproxy',
  inside: '/usr/local/etc/haproxy',
  socketDirectory: '/run/haproxy-apiserver-lb',
};

export const serviceLayout: BalancerLayout = {
  directory: '/etc/haproxy-apiserver-lb',
  inside: '/etc/haproxy-apiserver-lb',
  socketDirectory: '/run/haproxy-apiserver-lb',
};

export function layoutOf(placement: Placement): BalancerLayout {
  return placement === 'static_pod' ? podLayout : serviceLayout;
}

export const configName = 'haproxy.cfg';
/** The name of the next configuration while haproxy validates it. An invalid file must never be reloaded. */
export const candidateName = '.next.cfg';
export const previousName = '.previous.cfg';
/** A copy of the configuration that hlb wrote last, which shows the lines of a hand edit. */
export const recordName = '.applied.cfg';
export const testName = '.test.cfg';
export const stateName = 'servers.state';
export const socketName = 'admin.sock';
/** The socket of haproxy's master process, which exists if haproxy was started with `-S`, as hlb's service is. */
export const masterSocketName = 'master.sock';
