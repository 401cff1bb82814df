import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Judged } from '../rules/judge.ts';
import type { Plan } from './plan.ts';
import type { Reader } from './readings.ts';

/** Everything that a planner knows. */
export interface Situation {
  readonly cluster: ClusterModel;
  /** The nodes of `--limit` that are not skipped: first the control planes, then the workers. */
  readonly nodes: readonly NodeModel[];
  readonly controlPlanes: readonly NodeModel[];
  /** The nodes of `--limit`, including the skipped ones. */
  readonly named: readonly NodeModel[];
  /** The text of `--limit`; undefined without one. */
  readonly limit: string | undefined;
  /** The control plane that answers for the cluster. It may be outside `--limit`. */
  readonly contact: NodeModel;
  readonly survey: Judged;
  /** Answers what the survey has not asked. While an answer is missing, hlb fetches it and calls the planner again. */
  readonly read: Reader;
  /** The inputs of the operation that are true, such as `restart_all`. */
  readonly flags: ReadonlySet<string>;
  readonly isDryRun: boolean;
  /** Whether this run has already worked on the cluster: for a plan with `awaitsRepair`, or in a step of an upgrade. */
  readonly follows: 'nothing' | 'repair' | 'step';
  /** Seconds since the epoch. */
  readonly now: number;
}

/** Decides which hosts an operation visits, with which work, and whether it is refused. It is pure. */
export type Planner = (situation: Situation) => Plan;
