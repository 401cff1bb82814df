import type { Assumption } from '../../core/assumption.ts';
import type { Cluster } from '../../cluster/balancer/topology.ts';
import type { Judged } from './guards.ts';
import { refusing } from './largest-allowed-batch.ts';

/** A single failure that would stop a rollout. */
export interface BlockingFailure {
  readonly failure: Assumption;
  /** Indices of the batches that would not begin after the failure. */
  readonly batches: readonly number[];
  /**
   * The refusing guard, its message, and the state of the rollout if the failure happens before the first of these
   * batches.
   */
  readonly guard: string;
  readonly message: string;
  readonly done: readonly string[];
  readonly untouched: readonly string[];
}

interface Walked {
  readonly hosts: readonly string[];
  readonly refused: boolean;
}

const manyJudgements = 1000;
/** Each is judged with all hosts, so their number is limited. */
const mostUnasked = 100;

/** Judges every batch with each possible single failure. Returns the failures that a guard refuses. */
export function blockingFailures(
  cluster: Cluster,
  batches: readonly Walked[],
  judge: (index: number, failure: Assumption) => readonly Judged[],
): readonly BlockingFailure[] {
  const whole = batches.filter((one) => !one.refused);
  return failuresOf(cluster).flatMap((failure): readonly BlockingFailure[] => {
    // The first batch is judged on all hosts, so in large clusters it stands for the others.
    const isMuch = failure.kind === 'unasked' && whole.length * cluster.balancers.size > manyJudgements;
    const stopped = (isMuch ? whole.slice(0, 1) : whole).flatMap((_, index) => {
      const [refusal] = refusing(judge(index, failure));
      return refusal === undefined ? [] : [{ index, refusal }];
    });
    const [first] = stopped;
    if (first === undefined) return [];
    const hosts = (from: number, to?: number): readonly string[] => whole.slice(from, to).flatMap((one) => one.hosts);
    return [
      {
        failure,
        batches: stopped.map((one) => one.index),
        guard: first.refusal.guard,
        message: first.refusal.message,
        done: hosts(0, first.index),
        untouched: hosts(first.index),
      },
    ];
  });
}

function failuresOf(cluster: Cluster): readonly Assumption[] {
  const servers = cluster.apiServers.map(({ name }) => name);
  return [
    ...servers.map((host) => ({ kind: 'api-down', host }) as const),
    ...servers.map((host) => ({ kind: 'etcd-down', host }) as const),
    ...[...cluster.balancers.keys()].slice(0, mostUnasked).map((host) => ({ kind: 'unasked', host }) as const),
  ];
}
