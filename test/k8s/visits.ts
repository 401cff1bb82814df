import { basename } from 'node:path';
import { expect } from 'vitest';
import { dryRunOf, isPlanLine, outcomeOf } from '../rig/dry-run.ts';
import { batchesOf, type Records, sentIn } from '../rig/journals.ts';
import { selection } from '../rig/selection.ts';
import { inventory, journalOf, runHlb, runsOf } from './operator.ts';
import type { Stage, Story } from './story.ts';

/** Returns the hosts that the first command of a playbook has visited, in one run or, after a kill, in two. */
function visitedBy(playbook: string, journals: readonly Records[]): readonly string[] {
  const own = journals.filter(([run]) => run?.kind === 'run' && basename(run.playbooks[0] ?? '') === playbook);
  const records = own.slice(0, own.findIndex((one) => one.at(-1)?.kind === 'end') + 1).flat();
  const batches = batchesOf(records).flat();
  // A drain has no batches.
  return [...new Set(batches.length > 0 ? batches : sentIn(records).map(({ host }) => host))].sort();
}

/** In `npm run test:all`, makes a dry run before the measured work, and expects that the work visits the announced hosts. */
export function checkingVisits({ playbook, planned }: Story, stage: Stage): Stage {
  if (planned === undefined || selection.tier !== 'all') return stage;
  const file = `${playbook}.yml`;
  const measured: Stage['measured'] = async (work, nodes) => {
    const args = dryRunOf([file, ...planned], inventory);
    const { visits, tasksBefore, text } = outcomeOf(await runHlb(args, (line) => (isPlanLine(line) ? 0 : undefined)));
    const journals = (await runsOf(() => stage.measured(work, nodes))).map(journalOf);
    expect.soft(visits, `the visits of the dry run\n${text}`).toEqual(visitedBy(file, journals));
    expect.soft(tasksBefore, 'the tasks before the plan').toEqual([]);
  };
  return { ...stage, measured };
}
