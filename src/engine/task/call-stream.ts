import pLimit from 'p-limit';
import { addTo } from '../../core/lists-by-key.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Shell } from '../connection/shell.ts';
import type { Shells } from '../connection/shells.ts';
import type { Call } from './call.ts';
import { type Executed, executeCalls } from './calls.ts';
import { unknownCall } from './unknown.ts';

/** The results of calls, in their order. */
export type CallStream = AsyncGenerator<Executed, void, void>;

/** Returns whether the loop pauses or checks a condition between its items. */
function stepByStep({ loop }: Task): boolean {
  return loop !== undefined && (loop.control.pause !== undefined || loop.control.breakWhen.length > 0);
}

/** Returns whether the items of a task that work on different hosts run at the same time. */
export const isParallel = (task: Task): boolean => task.loop?.control.parallel === true && !stepByStep(task);

/**
 * Executes calls in order; consecutive calls in the same shell are sent together. Yields something for each call: once a
 * host is lost, so are the later calls there.
 */
export async function* streamCalls(calls: readonly Call[], shells: Shells): CallStream {
  const lost = new Map<Shell, Executed>();
  for (let from = 0; from < calls.length; ) {
    const together: Call[] = [];
    let shell: Shell | undefined;
    const first = calls[from];
    const because = first === undefined ? undefined : await shells.unknown(first);
    if (first !== undefined && because !== undefined) {
      yield { kind: 'result', result: unknownCall(first.item, because) };
      from += 1;
      continue;
    }
    for (let call = first; call !== undefined; call = calls[from + together.length]) {
      const own = await shells.of(call);
      if (own !== (shell ?? own) || (together.length > 0 && stepByStep(call.task))) break;
      shell = own;
      together.push(call);
    }
    from += together.length;
    if (shell === undefined) continue;
    let done = 0;
    if (!lost.has(shell))
      for await (const one of executeCalls(together, shell)) {
        if (one.kind === 'lost') lost.set(shell, one);
        yield one;
        done += 1;
      }
    const gone = lost.get(shell);
    if (gone !== undefined) for (; done < together.length; done += 1) yield gone;
  }
}

/** Executes the items of one loop on at most `forks` hosts at the same time, and then yields their results in order. */
export async function* streamInParallel(calls: readonly Call[], shells: Shells, forks: number): CallStream {
  const byHost = new Map<string | undefined, Call[]>();
  for (const call of calls) addTo(byHost, call.delegate, call);
  const executed = new Map<Call | undefined, Executed>();
  await pLimit(Math.max(1, forks)).map(byHost.values(), async (own) => {
    let at = 0;
    for await (const one of streamCalls(own, shells)) {
      executed.set(own[at], one);
      at += 1;
    }
  });
  yield* calls.flatMap((call) => executed.get(call) ?? []);
}
