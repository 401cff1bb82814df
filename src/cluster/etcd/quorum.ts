/** One etcd member, as a healthy member reports it. */
export interface Member {
  /** The name of the control plane; empty if the member has not started yet. */
  readonly name: string;
  readonly learner: boolean;
  readonly healthy: boolean;
}

export interface QuorumVerdict {
  readonly safe: boolean;
  readonly voting: number;
  /** ⌊voting/2⌋ + 1. */
  readonly quorum: number;
  /** The number of healthy voting members that remain. Disrupting an unhealthy member does not reduce it. */
  readonly left: number;
  /** The numbers in a sentence. */
  readonly message: string;
}

/** Exceptions that an operator allows explicitly. */
export interface QuorumOptions {
  /** Allows the outage that a cluster of one or two members has whenever one of them stops. */
  readonly acceptDowntime: boolean;
}

/**
 * Decides whether members may be temporarily unavailable: at least ⌊voting/2⌋ + 1 healthy members must remain. Refuses
 * if there is a learner or a member without a name, because the membership is changing. A cluster of one or two members
 * cannot spare any.
 */
export function quorumOf(
  members: readonly Member[],
  taken: ReadonlySet<string>,
  options: QuorumOptions,
): QuorumVerdict {
  const { voters, voting, quorum } = countsOf(members);
  const left = voters.filter((member) => member.healthy && !taken.has(member.name)).length;
  const verdict = (safe: boolean, message: string): QuorumVerdict => ({ safe, voting, quorum, left, message });
  const numbers = `etcd keeps ${left} of ${voting} voting members, quorum is ${quorum}`;
  const unsettled = unsettledText(members);
  // An unsettled member has no name yet, so it cannot be determined whether it is disrupted.
  if (taken.size > 0 && unsettled !== undefined) return verdict(false, unsettled);
  if (!voters.some((member) => taken.has(member.name))) return verdict(true, numbers);
  if (needsDowntime(members, taken)) {
    const outcome = options.acceptDowntime ? 'the API is down meanwhile, as accepted' : 'the API would be down';
    return verdict(options.acceptDowntime, `${outcome}: ${numbers}`);
  }
  return verdict(left >= quorum, numbers);
}

/** Reports whether the work loses the quorum only because etcd has fewer than three members. */
export function needsDowntime(members: readonly Member[], taken: ReadonlySet<string>): boolean {
  const { voters, voting } = countsOf(members);
  const staying = voters.filter((member) => !taken.has(member.name));
  return voting < 3 && staying.length === voting - 1 && healthyOf(staying) === staying.length;
}

/**
 * Decides whether a member may be removed permanently. The remaining members must have a quorum, and the current quorum
 * must exist to agree to the removal. A learner or a member without a name may be removed, which repairs an interrupted
 * join. No other member may be removed before it.
 */
export function removalOf(members: readonly Member[], name: string): QuorumVerdict {
  const before = countsOf(members);
  const after = countsOf(members.filter((member) => member.name !== name));
  const left = healthyOf(after.voters);
  const numbers = `etcd keeps ${left} of ${after.voting} voting members without ${name === '' ? 'the one not started yet' : name}, quorum is then ${after.quorum}`;
  const verdict = (safe: boolean, message: string): QuorumVerdict => ({
    safe,
    voting: after.voting,
    quorum: after.quorum,
    left,
    message,
  });
  const unsettled = unsettledText(members.filter((member) => member.name !== name));
  if (unsettled !== undefined) return verdict(false, unsettled);
  const now = healthyOf(before.voters);
  if (now < before.quorum)
    return verdict(
      false,
      `etcd has ${now} of ${before.voting} voting members, quorum is ${before.quorum}: it cannot agree`,
    );
  return verdict(left >= after.quorum, numbers);
}

/**
 * Returns how many healthy members may be unavailable at the same time. This limits the size of a batch on control
 * planes.
 */
export function spareMembers(members: readonly Member[]): number {
  const { voters, quorum } = countsOf(members);
  if (unsettledText(members) !== undefined) return 0;
  return Math.max(0, healthyOf(voters) - quorum);
}

/** Returns how many of the voting members of etcd must agree: https://etcd.io/docs/v3.6/faq/#what-is-failure-tolerance */
export const majorityOf = (voting: number): number => Math.floor(voting / 2) + 1;

function countsOf(members: readonly Member[]) {
  const voters = members.filter((member) => !member.learner);
  return { voters, voting: voters.length, quorum: majorityOf(voters.length) };
}

function healthyOf(voters: readonly Member[]): number {
  return voters.filter((member) => member.healthy).length;
}

function unsettledText(members: readonly Member[]): string | undefined {
  const one = members.find((member) => member.learner || member.name === '');
  if (one === undefined) return undefined;
  return `etcd is taking a member in (${one.name === '' ? 'not started yet' : one.name}): not now`;
}
