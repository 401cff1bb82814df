import type { ApiFigures, FailedRequests } from '../core/events.ts';
import type { ProbePath } from '../cluster/guards/availability/probe.ts';

/** What the probe knows about one path of one node. */
export interface PathState {
  /** The path failed before the node's first change, and has not been reliable since. */
  failedBefore: boolean;
  /** A request has failed since the last check that the path passed. */
  isSuspect: boolean;
  failuresInARow: number;
}

/** What the probe has seen in all rollouts of a run. */
export interface Probed {
  /** The paths of the nodes that have answered. A node has none if it has not joined, or cannot send requests. */
  readonly nodes: Map<string, Map<ProbePath, PathState>>;
  readonly counts: Record<Exclude<keyof ApiFigures, 'failures' | 'withoutApi'>, number>;
  readonly failures: Map<string, FailedRequests>;
  readonly withoutApi: Set<string>;
  /** The problems that a warning has named. */
  readonly warned: Set<string>;
}

export function nothingProbed(): Probed {
  return {
    nodes: new Map(),
    counts: { requests: 0, failed: 0, failedInDowntime: 0, failedAsBefore: 0, repeated: 0, slowestMs: 0 },
    failures: new Map(),
    withoutApi: new Set(),
    warned: new Set(),
  };
}
