import type { Diagnostic } from '../../core/diagnostic.ts';
import { placeText } from '../../core/source.ts';
import { didYouMean } from '../../core/suggest.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { type SetByRun, setByRun } from '../../project/playbook/check/set-by-run.ts';
import { hostsOfPlay } from '../../project/playbook/check/world.ts';
import { createLoading } from '../../project/playbook/loading.ts';
import { variablesOfFiles } from '../../project/playbook/read/play-variables.ts';
import { literalOfTerm } from '../../project/playbook/read/text.ts';
import { tasksIn } from '../../project/playbook/tasks-in.ts';
import type { Play, Task } from '../../project/playbook/tree.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { Input } from '../input/load.ts';
import { problem } from '../problem.ts';

/** The place in a playbook for which the variables of a host are shown. */
export interface PlaySetting {
  readonly play: Play;
  readonly task: Task | undefined;
  readonly files: readonly Variables[];
  /** Returns the places where plays of the host set a variable at run time. */
  readonly setByRun: (name: string) => readonly SetByRun[];
}

/**
 * Finds the first play that the host is in, or the first task with the given name. Adds a warning that lists other
 * matches. Ignores errors elsewhere in the playbooks.
 */
export function findSetting(
  { playbooks, inventory, loadOptions, diagnostics }: Input,
  host: string,
  taskName: string | undefined,
): { readonly setting: PlaySetting | undefined; readonly diagnostics: readonly Diagnostic[] } {
  if (playbooks.every(({ plays }) => plays.length === 0)) return { setting: undefined, diagnostics };
  const loading = createLoading(loadOptions);
  const plays = playbooks.flatMap((playbook) => playbook.plays).filter((play) => isIn(play, inventory, host));
  const found = plays.flatMap((play): readonly Pick<PlaySetting, 'play' | 'task'>[] => {
    const tasks = play.sections.flatMap((section) => tasksIn(section.entries));
    if (taskName === undefined) return [{ play, task: undefined }];
    return tasks.filter((task) => literalOfTerm(task.name) === taskName).map((task) => ({ play, task }));
  });
  const [first, ...others] = found;
  if (first === undefined) {
    const tasks = plays.flatMap((play) => play.sections.flatMap((section) => tasksIn(section.entries)));
    const names = tasks.flatMap((task) => literalOfTerm(task.name) ?? []);
    const missing =
      taskName === undefined
        ? problem('cli/unknown-play', `No play of the playbook is for "${host}"`)
        : problem('cli/unknown-task', `No play for "${host}" has a task "${taskName}"`, didYouMean(taskName, names));
    return { setting: undefined, diagnostics: [missing] };
  }
  const { play, task } = first;
  const from = { file: play.at.source.path, role: undefined, baseDir: play.baseDir };
  const places = others.map((one) => placeText((one.task ?? one.play).at));
  const files = variablesOfFiles(loading, play.varsFiles, from);
  const setting: PlaySetting = { play, task, files, setByRun: (name) => setByRun(name, plays, loading) };
  if (places.length === 0) return { setting, diagnostics: [] };
  const help = `They may be others at ${places.join(', ')}`;
  const several = problem('cli/several-places', `These are the variables at ${placeText((task ?? play).at)}`, help);
  return { setting, diagnostics: [{ ...several, severity: 'warning' }] };
}

function isIn(play: Play, inventory: Inventory, host: string): boolean {
  // A pattern that is evaluated at run time may match any host.
  return hostsOfPlay(play, inventory)?.includes(host) ?? true;
}
