import { perObject } from '../../core/memo.ts';
import type { MachineRule } from './rules/rule.ts';
import type { NodeView, Rule, RuleCluster } from '../model/rule.ts';

const day = 86_400;

/** Returns by how much a clock is off, such as "3 days behind this machine's"; undefined if that is within the limit. */
function clockError(offset: number, limit: number): string | undefined {
  const seconds = Math.abs(offset);
  if (seconds <= limit) return undefined;
  const amount = seconds >= 2 * day ? `${Math.floor(seconds / day)} days` : `${seconds} s`;
  return offset < 0 ? `${amount} behind this machine's` : `${amount} ahead of this machine's`;
}

const reasonFor = (error: string): string => `its clock is ${error}, and certificates and etcd depend on it`;

/** Returns the advice for clocks that are all off by the same amount, as after the controller has slept. */
const ownClockAdvice = perObject((hosts: readonly { readonly state: { readonly clock_offset: number } }[]) => {
  const offsets = hosts.map(({ state }) => state.clock_offset);
  const spread = Math.max(...offsets) - Math.min(...offsets);
  return spread * 10 < Math.min(...offsets.map(Math.abs))
    ? '. Check the clock of this machine first: all hosts differ from it by the same amount'
    : '';
});

/** With a wrong clock, certificates seem to have expired, and renewing them does not help. */
export const wrongClock =
  (views: readonly NodeView[]): Rule =>
  ({ cluster, state }) => {
    const error = clockError(state.clock_offset, cluster.clock_seconds);
    return error === undefined
      ? undefined
      : { kind: 'broken', reason: reasonFor(error) + ownClockAdvice(views), command: 'hlb doctor' };
  };

/** `hlb doctor` has a lower limit, so that it warns before playbooks refuse the host. */
export const driftingClock: MachineRule = ({ cluster, state, machines }) => {
  const error = clockError(state.clock_offset, cluster.doctor_clock_seconds);
  const install =
    state.system.family === 'rhel'
      ? 'dnf install --assumeyes chrony && timedatectl set-ntp true'
      : 'apt-get install --yes systemd-timesyncd';
  const command = state.can_ntp ? 'timedatectl set-ntp true' : install;
  if (error === undefined) return undefined;
  const advice = ownClockAdvice(machines);
  return { reason: reasonFor(error) + advice, ...((advice === '' || machines.length === 1) && { command }) };
};

/**
 * kubeadm signs certificates with the clock of the host. With a wrong one, the other hosts would not accept them, or they
 * would have expired already.
 */
export function clockObstacle(cluster: RuleCluster, host: string, offset: number): string | undefined {
  const error = clockError(offset, cluster.clock_seconds);
  return error === undefined
    ? undefined
    : `The clock of ${host} is ${error}, and certificates and etcd depend on it. Set it first; "hlb doctor" shows how`;
}
