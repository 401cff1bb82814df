import { command, containers } from '../../host/ask.ts';
import { type Facts, factOf } from '../../host/facts.ts';
import type { Observation } from '../../host/observation.ts';

/** The observed state of kube-vip on one control plane. */
export interface VipStatus {
  /**
   * True if the container runs, so that the host can take over the shared address; undefined if it cannot be
   * determined.
   */
  readonly running: boolean | undefined;
  /** True if the host's interface has the shared address now; undefined if it cannot be determined. */
  readonly holds: boolean | undefined;
}

const pod = 'kube-vip';

export function vipQueries(address: string): readonly Observation[] {
  return [containers(pod), addressQuery(address)];
}

export const addressQuery = (address: string) =>
  command(['ip', '-o', 'addr', 'show', 'to', address], { answers: [{ code: 0, lines: String.raw`^\d+: .* inet` }] });

export function vipStatus(address: string, facts: Facts): VipStatus {
  const found = factOf(facts, containers(pod));
  const addresses = factOf(facts, addressQuery(address));
  return {
    running: found?.containers.some((one) => one.state === 'running'),
    holds: addresses === undefined ? undefined : addresses.stdout.trim() !== '',
  };
}
