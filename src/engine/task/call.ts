import type { Diff, Outcome } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import type { DataObject, Value } from '../../core/value.ts';
import type { Environment, ExprError } from '../../language/expr/api.ts';
import type { Change } from '../../host/change.ts';
import type { Context, Disrupts, Listing } from '../../modules/contract/define.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import type { Inputs } from '../../modules/contract/need.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Answers } from '../controller/ask.ts';
import type { EarlierCall } from '../journal/earlier-results.ts';

/** One item of a loop. */
export interface Item {
  readonly value: Value;
  /** Counts from 0. */
  readonly index: number;
  readonly label: string;
  /** The error of the label's template, if it failed before the call ran. */
  readonly labelProblem?: ExprError;
  /** The loop variable, the index variable and `ansible_loop` for this item. */
  readonly variables: ReadonlyMap<string, Value>;
}

/** One module call on one host: a task or one item of its loop, with its arguments evaluated. */
export interface Call {
  readonly task: Task;
  /** The index of the task in its group. */
  readonly index: number;
  readonly item?: Item;
  readonly env: Environment;
  readonly answers: Answers;
  readonly params: unknown;
  readonly argumentsHash: string;
  readonly inputs: Inputs;
  readonly context: Context;
  /** Environment variables for the programs that the call runs. */
  readonly environment: Readonly<Record<string, string>>;
  readonly ignoreErrors: boolean;
  /** Set by `no_log`. */
  readonly hidden: boolean;
  readonly timeoutMs?: number;
  /** The host that the call works on, if it is delegated. */
  readonly delegate?: string;
  /** Set by `delegate_facts`: the facts that the call returns belong to the delegate. */
  readonly delegateFacts: boolean;
  /** The same call in the interrupted run that this one continues. */
  readonly earlier?: EarlierCall;
  /** Set by `async`. */
  readonly background?: Background;
}

/** The background settings of a call with `async`. */
export interface Background {
  /** The job id, which names the result on the host and in `async_status`. */
  readonly id: string;
  readonly seconds: number;
  /** True if the task waits for the result: `poll` is more than 0. */
  readonly awaited: boolean;
}

/** The disruption that a plan causes while it runs, and the server list that it leaves in the host's balancer. */
export interface PlanDisruption {
  readonly disrupts: readonly Disrupts[];
  readonly list?: Listing;
}

/** The result of a call. */
export interface CallResult {
  readonly item: Item | undefined;
  /** `unreachable` only for an item of a loop whose delegate could not be reached. */
  readonly outcome: Outcome;
  /** The value that `register` stores, before changed_when and failed_when are applied. */
  readonly result: DataObject;
  readonly failure?: Failure;
  /** Check mode: why the fields missing from `result` are unknown. */
  readonly unknown?: string;
  readonly diffs: readonly Diff[];
  readonly effects: readonly Effect[];
  readonly note?: string;
  readonly changes: readonly Change[];
  /**
   * Set if the call or an earlier attempt failed: whether the outcomes show that no change has reached the host. It stays when
   * `failed_when` hides the failure.
   */
  readonly isUntouched?: boolean;
  /** Set if a plan was made in check mode. */
  readonly disruption?: PlanDisruption;
  readonly durationMs: number;
}

/** The fields of a call that has done nothing. */
export const nothingDone = { diffs: [], effects: [], changes: [], durationMs: 0 };
