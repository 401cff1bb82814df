import { addTo } from '../../core/lists-by-key.ts';
import { type DataObject, isJsonObject } from '../../core/value.ts';
import type { JournalKey } from './journal.ts';
import { callKey, type InterruptedCall } from './progress.ts';
import type { ResultRecord, TaskKey } from './record.ts';

/** What an interrupted run did with a call. */
export type EarlierCall =
  | { readonly kind: 'finished'; readonly result: DataObject }
  /** It is unknown whether the call changed something, so it counts as changed. */
  | { readonly kind: 'interrupted' };

/** The calls of an interrupted run, for the run that continues it. */
export interface EarlierResults {
  /** Returns the first earlier call on one of the hosts. */
  readonly of: (hosts: readonly string[], task: TaskKey) => EarlierCall | undefined;
  /**
   * Marks a call as made. The next call with the same key, for example of an include in a loop, has the next earlier
   * call.
   */
  readonly use: (hosts: readonly string[], task: TaskKey) => void;
}

export function createEarlierResults(
  results: readonly ResultRecord[],
  interrupted: readonly InterruptedCall[],
  key: JournalKey,
): EarlierResults {
  const left = new Map<string, (string | undefined)[]>();
  for (const { host, task, sealed } of results) if (sealed !== undefined) addTo(left, callKey(host, task), sealed);
  for (const { host, task } of interrupted) addTo(left, callKey(host, task), undefined);
  const leftOn = (hosts: readonly string[], task: TaskKey) =>
    hosts.map((host) => left.get(callKey(host, task)) ?? []).find((some) => some.length > 0);
  return {
    of: (hosts, task) => {
      const some = leftOn(hosts, task);
      if (some === undefined) return undefined;
      const [sealed] = some;
      const result = sealed === undefined ? undefined : key.open(sealed);
      return isJsonObject(result) ? { kind: 'finished', result } : { kind: 'interrupted' };
    },
    use: (hosts, task) => void leftOn(hosts, task)?.shift(),
  };
}
