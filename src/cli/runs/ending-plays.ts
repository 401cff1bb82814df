import type { InterimState } from '../../engine/journal/record.ts';
import type { Play } from '../../playbook/tree.ts';
import type { Input } from '../input/load.ts';
import { withOwnPlay } from '../read-only/own-play.ts';

/** Creates a play for each interim state, with the task that ends it. */
export function endingPlays(input: Input, states: readonly InterimState[]): readonly Play[] {
  const plays = states.map(({ host, module, state, end, keywords }) => ({
    name: `End what was interrupted: ${state}`,
    hosts: host,
    gather_facts: false,
    ...keywords,
    tasks: [{ name: `End "${state}"`, [module]: end, ignore_errors: true, ignore_unreachable: true }],
  }));
  const { playbooks } = withOwnPlay(input, 'interrupted-run.yml', JSON.stringify(plays));
  return playbooks.flatMap((playbook) => playbook.plays);
}
