import { z } from 'zod';
import type { Diff } from '../../core/events.ts';
import type { RolloutPreview } from '../../engine/rollout/dry-run.ts';

const Numbers = z.object({ weakest: z.object({ node: z.string(), keeps: z.array(z.string()) }) });

/** What the rollouts of a playbook would do to the balancers. */
export interface Margin {
  /** What the drains will do to workloads, or what the change of an add-on deletes, in lines. */
  readonly impact?: readonly string[];
  /** With `--diff`: the changes to objects. */
  readonly diffs?: readonly Diff[];
  /** The lowest number of live API servers behind a balancer; absent if no batch changes it. */
  readonly lowest?: { readonly node: string; readonly live: number };
  /** Why a guard would refuse a batch, and what helps. */
  readonly refused?: string;
  /** The values of `--allow` that together lift the refusal. */
  readonly allowances?: readonly string[];
}

/** Returns the lowest margin in the previews of one playbook. */
export function marginIn(rollouts: readonly RolloutPreview[]): Margin {
  const judged = rollouts.flatMap((one) => [...one.begin, ...one.batches.flatMap((batch) => batch.judged)]);
  const refusal = judged.find((one) => one.verdict === 'refuse');
  const numbers = judged.flatMap((one) => {
    const { data } = Numbers.safeParse(one.numbers);
    return data === undefined ? [] : [{ node: data.weakest.node, live: data.weakest.keeps.length }];
  });
  const [lowest] = numbers.sort((one, other) => one.live - other.live);
  return {
    ...(lowest === undefined ? {} : { lowest }),
    ...(refusal === undefined
      ? {}
      : { refused: `${refusal.guard}: ${[refusal.message, refusal.help ?? []].flat().join('. ')}` }),
  };
}
