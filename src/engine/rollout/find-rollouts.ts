import { toText } from '../../language/expr/runtime/text.ts';
import type { Block, Entry, Rolling } from '../../project/playbook/tree.ts';
import type { Term } from '../../language/vars/term.ts';
import type { BatchContext, PlayContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { partsOf } from '../play/open-play.ts';

/** A rollout: its settings, its entries, and the batch in which they run. */
export interface Rollout {
  readonly rolling: Rolling;
  readonly entries: readonly Entry[];
  /** Returns the batch for the given hosts. For a block or role, it is the batch of the surrounding play. */
  readonly batchOf: (hosts: readonly HostState[]) => BatchContext;
}

/** A rollout in a play: the play itself, or a block or role in it. */
export interface FoundRollout extends Rollout {
  readonly name: string;
}

/** Finds the rollouts in the text of a play. Dynamic includes are not searched, since their content is unknown. */
export function findRollouts(context: PlayContext): readonly FoundRollout[] {
  const entries = partsOf(context).flat();
  const { rolling } = context.play;
  if (rolling !== undefined)
    return [
      { name: context.name, rolling, entries, batchOf: (hosts) => ({ play: context, hosts, size: hosts.length }) },
    ];
  const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
  return entries.flatMap((entry) => (entry.kind === 'block' ? rolloutsIn(entry, batch) : []));
}

function rolloutsIn(block: Block, batch: BatchContext): readonly FoundRollout[] {
  const entries = [...block.entries, ...block.rescue, ...block.always];
  if (block.rolling !== undefined)
    return [{ name: nameOf(block.name) ?? batch.play.name, rolling: block.rolling, entries, batchOf: () => batch }];
  return entries.flatMap((entry) => (entry.kind === 'block' ? rolloutsIn(entry, batch) : []));
}

function nameOf(name: Term | undefined): string | undefined {
  return name?.kind === 'constant' ? toText(name.value) : undefined;
}
