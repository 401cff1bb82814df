import type { Intend, Withdraw } from '../connection/shell.ts';
import type { EarlierCall } from '../journal/earlier-results.ts';
import type { Call, CallResult, Item } from './call.ts';
import type { TaskResult } from './task-result.ts';

/** Receives the results of a group on one host, in task order. */
export interface GroupListener {
  readonly item: (index: number, result: CallResult, item: Item, hidden: boolean) => void;
  readonly retry: (index: number, attempt: number, left: number, message: string, hidden: boolean) => void;
  /** Receives the result of a task. Resolves to whether the host continues. */
  readonly task: (index: number, result: TaskResult) => Promise<boolean>;
  readonly intend: Intend;
  readonly withdraw: Withdraw;
  /** Receives the judged result of a finished call; with `until`, that of the last attempt. */
  readonly done: (call: Call, result: CallResult) => void;
  /** Returns what the interrupted run that this one continues did with the same call. */
  readonly earlier: (call: Call) => EarlierCall | undefined;
}
