import { z } from 'zod';
import type { Comparison } from '../model/comparison.ts';
import type { Work } from '../model/finding.ts';

// The rules for what `hlb plan` compares on a balancer after the survey.

export const outdatedBalancer = ({ differs }: Comparison): Work | undefined =>
  differs
    ? {
        playbook: 'migrate-balancers.yml',
        reason: 'its balancer runs with more privileges than it needs, or with a different image or manifest',
      }
    : undefined;

export const LoadedBalancer = z.strictObject({
  /** Whether its configuration differs from the inventory. */
  differs: z.boolean(),
  /** The API servers that are out of use in it; null if it did not answer the survey. */
  drained: z.array(z.string()).nullable(),
  /** The control planes whose API server is ready. */
  ready: z.array(z.string()),
});

/** Drained servers count only in a balancer that agrees with the inventory, because update-backends.yml comes first. */
export function drainedServers({ differs, drained, ready }: z.output<typeof LoadedBalancer>): Work | undefined {
  const drainsReadyServer = (drained ?? []).some((name) => ready.includes(name));
  if (differs || !drainsReadyServer) return undefined;
  return {
    playbook: 'return-to-service.yml',
    reason: 'its balancer sends nothing to an API server that is ready, see "hlb status"',
  };
}

export const changedKubeVip = ({ differs }: Comparison): Work | undefined =>
  differs
    ? {
        playbook: 'configure.yml',
        reason: 'its kube-vip has other settings than the inventory, or was written by another version of hlb',
      }
    : undefined;

export const lostSocketDirectory = ({ differs }: Comparison): Work | undefined =>
  differs
    ? {
        playbook: 'bootstrap.yml',
        reason:
          'its balancer would not start after a reboot, because /etc/tmpfiles.d/haproxy-apiserver-lb.conf is missing or differs',
      }
    : undefined;
