import type { ClusterModel } from '../model/settings/model.ts';
import type { Flag } from '../model/settings/types.ts';

/**
 * With these flags an API server ends without a client noticing. It leaves the Service `kubernetes` and fails /readyz, serves
 * on while the nodes learn of that, ends its watches, and answers late requests with 429, which clients repeat. The last
 * flag spreads the lasting HTTP/2 connections over all API servers again.
 * https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
 */
const defaults: readonly Flag[] = [
  { name: 'shutdown-delay-duration', value: '10s' },
  { name: 'shutdown-send-retry-after', value: 'true' },
  { name: 'shutdown-watch-termination-grace-period', value: '10s' },
  { name: 'goaway-chance', value: '0.001' },
];

type Cluster = Pick<ClusterModel, 'control_planes' | 'kubeadm_config'>;

const givenFlags = (cluster: Cluster): readonly Flag[] => cluster.kubeadm_config.apiServer?.extraArgs ?? [];

/** Returns the flags that the inventory does not set itself. The clients of a single API server have nowhere to go. */
export function gracefulShutdownFlags(cluster: Cluster): readonly Flag[] {
  if (cluster.control_planes.length < 2) return [];
  return defaults.filter(({ name }) => !givenFlags(cluster).some((given) => given.name === name));
}

const secondsOfUnit: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1, ms: 0.001 };

/** Reads a duration of Go, such as "1m10s": https://pkg.go.dev/time#ParseDuration */
const secondsIn = (duration: string): number =>
  [...duration.matchAll(/([\d.]+)(ms|[hms])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (secondsOfUnit[unit] ?? 0),
    0,
  );

/** The seconds after which kubelet kills a pod that names no `terminationGracePeriodSeconds`, as kubeadm's do not. */
export const defaultGraceSeconds = 30;
/** For the requests that are open when the delay ends. */
const closingSeconds = 10;

/** Returns the grace period that the API server's pod needs for its shutdown; undefined if kubelet's default is enough. */
export function gracePeriodSeconds(cluster: Cluster): number | undefined {
  const needed = [...givenFlags(cluster), ...gracefulShutdownFlags(cluster)]
    .filter(({ name }) => ['shutdown-delay-duration', 'shutdown-watch-termination-grace-period'].includes(name))
    .reduce((sum, { value }) => sum + secondsIn(value), closingSeconds);
  return needed > defaultGraceSeconds ? Math.ceil(needed) : undefined;
}
