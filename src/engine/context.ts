import type { Failure } from '../core/failure.ts';
import type { Result } from '../core/result.ts';
import type { Value } from '../core/value.ts';
import type { ModelVariables } from '../project/inventory/cluster/model-variables.ts';
import type { Inventory } from '../project/inventory/model.ts';
import type { Entry, Handler, orders, Play, Role, strategies, Task } from '../project/playbook/tree.ts';
import type { Term, Variables } from '../language/vars/term.ts';
import type { ConnectionPool } from './connection/connections.ts';
import type { HostLocks } from './connection/locks.ts';
import type { HostState } from './host-state.ts';
import type { Writes } from './host-variables.ts';
import type { RunOptions } from './options.ts';
import type { Probed } from './probed.ts';
import type { InputCache } from './controller/inputs.ts';
import type { Reads } from './variables/reads.ts';

/** The state that all plays of a run share. */
export interface RunContext {
  readonly options: RunOptions;
  readonly pool: ConnectionPool;
  /** Absent in check mode. */
  readonly locks?: HostLocks;
  readonly inputs: InputCache;
  /** The current inventory; add_host and group_by add to it. */
  inventory: Inventory;
  readonly modelVariables: ModelVariables;
  /**
   * The inventory that `hlb_cluster` and `hlb_node` describe while several hosts run a group. Each host may change the
   * inventory, and reading the whole cluster again for the next one would take quadratic time.
   */
  modelInventory?: Inventory | undefined;
  /** The step of a longer upgrade that has begun, with the path of its playbook and the settings that it replaces. */
  step: { readonly version: string; readonly playbook: string; readonly settings: Variables } | undefined;
  /** The cluster that the gate has surveyed. */
  subject?: { readonly cluster: string; readonly version: string };
  /** The value of `hlb_survey`, which the gate sets before each operation. */
  survey?: Value;
  /** The values of `hlb_plan`, and by host of `hlb_visit`. The gate sets them for an operation with a planner. */
  plan?: { readonly work: Value; readonly visits: ReadonlyMap<string, Value> } | undefined;
  /** The versions of the steps that have ended. */
  readonly finishedSteps: Set<string>;
  /** Reads the inventory again and repeats the changes of add_host and group_by on it. */
  readonly refreshInventory: () => Promise<Inventory>;
  /** The changes of add_host and group_by, to repeat when the inventory is read again. */
  readonly inventoryChanges: ((inventory: Inventory) => Inventory)[];
  /** The states that `host` has created so far, by host name. */
  readonly states: ReadonlyMap<string, HostState>;
  /** Returns the state of a host. Creates it at the first call and keeps it for all plays. */
  readonly host: (name: string) => HostState;
  readonly writes: Writes;
  /** The variables that `include_vars` has read so far, on any host. Their templates may read other variables. */
  readonly includedVars: Set<Variables>;
  /**
   * Yields to the event loop, so that pending input is handled and hosts take turns. Without it, preparing many tasks
   * for many hosts could delay a login until the host closes it.
   */
  readonly takeTurn: () => Promise<void>;
  /** The hosts that did not answer a guard when it last asked, with the reason. */
  readonly silent: Map<string, Failure>;
  readonly probed: Probed;
  /** Returns an id of a handler that is the same in all runs and on all controllers. */
  readonly handlerKey: (handler: Handler) => string;
  /** Returns an id for events that is unique in the run. */
  readonly nextId: (prefix: string) => string;
  /** Ids of the tasks before the one that `--start-at-task` names. */
  readonly before: ReadonlySet<string>;
  /**
   * Set when a rollout was stopped, by a guard (`refused`), by failed hosts (`failed`), or by the deadline or the operator's
   * answer (`paused`). No other play begins then.
   */
  halted: 'refused' | 'failed' | 'paused' | undefined;
  /** By the declaration of an operation, the hosts of its last batch, if a pause must precede its next batch. */
  readonly owedPauses: Map<object, readonly string[]>;
  /** What the drains have done so far, in one line. */
  workloads?: string;
}

/** Settings of a play that may be templates, evaluated for this run of the play. */
export interface PlaySettings {
  readonly gatherFacts: boolean;
  readonly forceHandlers: boolean;
  readonly order: (typeof orders)[number];
  readonly strategy: (typeof strategies)[number];
}

/** The state that all batches of a play share. */
export interface PlayContext {
  readonly run: RunContext;
  readonly play: Play;
  readonly playId: string;
  readonly name: string;
  readonly settings: PlaySettings;
  /** Variables of each host from vars_prompt, then from vars_files. */
  readonly fileVars: ReadonlyMap<string, readonly Variables[]>;
  /**
   * All hosts that the play's pattern and `--limit` select, in inventory order, including those that failed in an
   * earlier play.
   */
  readonly named: readonly HostState[];
  /**
   * Hosts that tasks of this play added. As in Ansible, they are listed among the play's hosts but run nothing in it.
   */
  readonly added: Set<string>;
  /** The hosts of `named` that are active when the play begins, in the play's `order`. */
  readonly hosts: readonly HostState[];
  readonly reads: (task: Task) => Reads;
  /** Handlers of roles that were included while the play runs. */
  readonly dynamicHandlers: Handler[];
  /** Roles included with `public`: the rest of the play sees their defaults and variables. */
  readonly publicRoles: Role[];
  /**
   * Uses of a role that Ansible treats as the same, by `Role.key`. A host that ran the first of them skips the others.
   */
  readonly roleUses: Map<string, Set<Role>>;
  /** Roles that include_role has run; a role that ran twice is listed twice. */
  readonly includedRoles: Role[];
}

/** The state of one batch. A play without `serial` has one batch. */
export interface BatchContext {
  readonly play: PlayContext;
  /** Hosts that are active when the batch begins. */
  readonly hosts: readonly HostState[];
  /** The number of hosts including those that failed in an earlier play. Percentages refer to it. */
  readonly size: number;
}

/** The blocks around the entries that run. */
export interface Inside {
  /** True if a rescue of an outer block catches a failure here. */
  readonly rescuable: boolean;
  /** True if a host has more to run after a failure here: a rescue or an always section. */
  readonly more: boolean;
  /** True in handlers, which `--resume` runs again, whatever the interrupted run did. */
  readonly handler: boolean;
}

/** The value for entries outside all blocks. */
export const outermost: Inside = { rescuable: false, more: false, handler: false };

/** Runs a list of entries on the given hosts. */
export type RunEntries = (
  entries: readonly Entry[],
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
) => Promise<void>;

/** Evaluates a term before the play has hosts, with the play's own variables and the extra variables. */
export type PlayEvaluator = (term: Term) => Promise<Result<Value, Failure>>;
