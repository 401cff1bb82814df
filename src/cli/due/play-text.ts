import { dataLines } from '../../cluster/settings/inventory-data.ts';
import type { DueWork } from './collect.ts';

/** The path of the generated playbook in diagnostics. */
export const duePath = 'hlb apply';

/** Returns the text of a playbook that imports the playbooks of all due work, in its order. */
export function duePlayText(work: readonly DueWork[], pathOf: (playbook: string) => string): string {
  return dataLines(
    work.flatMap(({ playbook, vars }) =>
      playbook === undefined
        ? []
        : [{ import_playbook: pathOf(playbook), ...(Object.keys(vars).length === 0 ? {} : { vars }) }],
    ),
  ).join('\n');
}
