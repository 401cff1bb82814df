import type { HostCounts } from '../core/events.ts';
import type { Failure } from '../core/failure.ts';
import type { DataObject } from '../core/value.ts';
import type { Include, Role, Task } from '../project/playbook/tree.ts';
import { createHandlerMarks, type HandlerMarks } from './handler-marks.ts';
import { createHostVariables, type HostVariables, type Writes } from './host-variables.ts';
import type { Kept } from './connection/shell.ts';
import type { PendingHandler } from './journal/record.ts';
import type { AssumedChange } from './task/assumptions.ts';

/** The state of one host during one run. Mutable. */
export interface HostState {
  readonly name: string;
  /** Gathered facts, with the names they have in `ansible_facts`. */
  readonly facts: HostVariables;
  readonly setFacts: HostVariables;
  readonly includeVars: HostVariables;
  /** Why the host takes no further part. A rescue clears it. */
  stopped: Stop | undefined;
  /**
   * How often `meta: clear_host_errors` has cleared its errors. A failure before an always section is then forgotten
   * too.
   */
  timesForgiven: number;
  /** The source of `ansible_failed_task` and `ansible_failed_result`; set while a rescue or always section runs. */
  failedTask: { readonly task: Task | Include; readonly name: string; readonly result: DataObject } | undefined;
  /** For each role that has run a task in this play, the use that ran, by `Role.key`. */
  readonly rolesRun: Map<string, Role>;
  /** Uses of roles that `meta: end_role` has ended on this host. */
  readonly rolesEnded: Set<Role>;
  /** Ids of the handlers that were notified and have not run yet. */
  readonly notified: Set<string>;
  /** Handlers that earlier runs notified here and that never ran. A play that has these handlers runs them. */
  pending: readonly PendingHandler[];
  /** The marks of notified handlers on the host itself. */
  readonly marks: HandlerMarks;
  /** The names that notified each handler, until handlers are flushed. */
  readonly called: Map<string, readonly string[]>;
  /** Check mode: ids of the handlers that an unknown result may notify, each with the reason why it is unknown. */
  readonly maybeNotified: Map<string, string>;
  readonly counts: { -readonly [K in keyof HostCounts]: HostCounts[K] };
  /** The tasks that failed after they had begun to change the host, which `counts.changed` leaves out. */
  partialChanges: number;
  /** Check mode: the changes that the tasks so far would have made. */
  readonly assumed: AssumedChange[];
  /** Check mode: why it is unknown whether the next tasks would run, or with which variables. */
  uncertain: Uncertainty | undefined;
  /** The changes of the current batch, if a rollout may have to undo them. */
  kept: Kept[] | undefined;
}

export interface Uncertainty {
  readonly because: string;
  /** `play-end` if the host may have ended with this play; `run-end` if its variables stay uncertain. */
  readonly until: 'play-end' | 'run-end';
}

export type Stop =
  | {
      readonly kind: 'failed';
      readonly task: Task | Include;
      /** The evaluated name of the task. */
      readonly name: string;
      readonly result: DataObject;
      readonly failure: Failure;
      /** True if the host had more to run after the failure. `max_fail_percentage` does not count it then. */
      readonly more: boolean;
    }
  | { readonly kind: 'unreachable'; readonly failure: Failure }
  /** Ended by `meta: end_host`, `end_batch` or `end_play`. */
  | { readonly kind: 'ended'; readonly scope: 'host' | 'play' | 'batch' };

export function newHostState(
  name: string,
  writes: Writes,
  pending: readonly PendingHandler[] = [],
  onFound: (found: readonly PendingHandler[]) => void = () => undefined,
): HostState {
  const known = new Set(pending.map(({ key }) => key));
  const state: HostState = {
    marks: createHandlerMarks((marks) => {
      const found = marks
        .filter(({ key }) => !known.has(key))
        .map(({ key, name: handler }) => ({ host: name, key, name: handler }));
      for (const { key } of found) known.add(key);
      state.pending = [...state.pending, ...found];
      if (found.length > 0) onFound(found);
    }),
    name,
    facts: createHostVariables(writes, ['ansible_facts']),
    setFacts: createHostVariables(writes),
    includeVars: createHostVariables(writes),
    stopped: undefined,
    timesForgiven: 0,
    failedTask: undefined,
    rolesRun: new Map(),
    rolesEnded: new Set(),
    notified: new Set(),
    pending,
    called: new Map(),
    maybeNotified: new Map(),
    counts: {
      ok: 0,
      changed: 0,
      unreachable: 0,
      failed: 0,
      skipped: 0,
      rescued: 0,
      ignored: 0,
      unknown: 0,
      roundTrips: 0,
    },
    partialChanges: 0,
    assumed: [],
    uncertain: undefined,
    kept: undefined,
  };
  return state;
}

export function isActive(host: HostState): boolean {
  return host.stopped === undefined;
}

/** Returns whether handlers may still have to run on a host. */
export function awaitsHandlers({ notified, maybeNotified, pending }: HostState): boolean {
  return notified.size > 0 || maybeNotified.size > 0 || pending.length > 0;
}

/** Returns whether the host failed or became unreachable. Such a host also takes no part in later plays. */
export function isOut({ stopped }: HostState): boolean {
  return stopped?.kind === 'failed' || stopped?.kind === 'unreachable';
}
