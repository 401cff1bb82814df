import { didYouMean } from '../../../core/suggest.ts';
import { isBuiltIn } from './sources.ts';
import { formulasOf } from '../evaluated.ts';
import type { PlayScope } from './world.ts';

/**
 * Reports undefined names in the settings of a play. They are evaluated before the play has hosts, so variables from
 * the inventory, facts and tasks are not available, in Ansible and in hlb.
 */
export function checkPlaySettings({ world, play, sources, inventory, open }: PlayScope): void {
  const { report, gaps } = world.loading;
  if (inventory === undefined || open || gaps.size > 0) return;
  const gathering = play.gathering.kind === 'mapping' ? play.gathering.entries.values() : [];
  const settings = [play.hosts, play.gatherFacts, play.forceHandlers, play.order, play.strategy];
  const terms = [...settings, ...gathering, ...play.serial];
  for (const { names } of terms.flatMap(formulasOf)) {
    for (const use of names.variables) {
      const isOfHosts = use.name === 'hlb_node';
      if (use.guarded || use.conditional || sources.has(use.name) || (isBuiltIn(use.name) && !isOfHosts)) continue;
      const isElsewhere = isOfHosts || inventory.has(use.name) || world.global.has(use.name);
      report.error(
        'playbook/undefined-variable',
        use.at,
        isElsewhere
          ? `"${use.name}" is a variable of hosts, and a play reads this before it has any`
          : `Nothing defines the variable "${use.name}" for the settings of a play`,
        didYouMean(use.name, sources.keys()) ?? 'Define it in vars or vars_files of the play, or with -e',
      );
    }
  }
}
