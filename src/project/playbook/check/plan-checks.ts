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

/** Refuses the tasks that could change a host. Check mode would skip a command, and its check would then report nothing. */
export function refuseChangingChecks({ report }: Loading, play: Play, expander: Expander): void {
  const entries = [...play.sections.flatMap((section) => section.entries), ...play.handlers];
  const help = 'Read the state with a module, such as stat, slurp, uri, service_facts or k8s_info';
  for (const { module, keywords, at } of tasksBelow(entries, expander)) {
    const { checkMode } = keywords;
    const expected = 'Expected only tasks that cannot change a host in "plan_checks"';
    if (commands.has(module.name))
      report.error('cluster/changing-check', at, `${expected}, found "${module.name}"`, help);
    else if (checkMode !== undefined && constantOf(checkMode) !== true)
      report.error(
        'cluster/changing-check',
        checkMode.at,
        `${expected}, found one that leaves check mode`,
        'Remove "check_mode"',
      );
  }
}
