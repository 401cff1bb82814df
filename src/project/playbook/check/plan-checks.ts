import { constantOf } from '../../../language/vars/constant.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import type { Loading } from '../loading.ts';
import { readPlay } from '../read/play.ts';
import type { Play } from '../tree.ts';
import { type Expander, tasksBelow } from './walk.ts';

/** Reads a file of the setting `plan_checks` into a play for its hosts, so that it gets the checks of any other play. */
export function readPlanChecks(loading: Loading, file: string, hosts: readonly string[]): Play | undefined {
  // Roles are found beside this path, as they are when due.yml includes the file.
  const path = `${loading.options.shippedFolder ?? '.'}/(plan_checks)`;
  const text = JSON.stringify({ hosts, check_mode: true, tasks: [{ import_tasks: file }] });
  const { root } = parseYaml({ path, text });
  const setting = { keywords: {}, vars: new Map(), trail: [] };
  return root?.kind === 'mapping' ? readPlay(loading, root, path, 'plan_checks', setting) : undefined;
}

const commands = new Set(['command', 'shell', 'raw', 'script']);

/** Refuses the commands that check mode would skip, since their checks would report nothing. */
export function refuseSkippedCommands({ report }: Loading, play: Play, expander: Expander): void {
  const entries = play.sections.flatMap((section) => section.entries);
  for (const { module, keywords, at } of tasksBelow(entries, expander))
    if (commands.has(module.name) && keywords.checkMode && constantOf(keywords.checkMode) === true)
      report.error(
        'cluster/skipped-check',
        at,
        `Expected "check_mode: false" on this ${module.name} in "plan_checks", because check mode would skip it`,
        'Add "check_mode: false" and "changed_when: false" if it only reads',
      );
}
