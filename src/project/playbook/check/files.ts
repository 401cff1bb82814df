import { isSlip } from '../../../core/diagnostic.ts';
import type { Location } from '../../../core/source.ts';
import type { Context } from '../../../modules/contract/define.ts';
import type { Need, TemplateOptions } from '../../../modules/contract/need.ts';
import { unknownText } from '../read/cases.ts';
import { findFile, meant, type SearchFrom, similarFile } from '../search.ts';
import type { Task } from '../tree.ts';
import { possibleParams } from './literal-arguments.ts';
import type { World } from './world.ts';

/** A file on the controller that a task always reads. */
export interface NeededFile {
  readonly need: Need;
  readonly path: string;
}

const context: Context = { host: 'localhost', check: false, diff: false, verbosity: 0, now: 0 };

/** Returns the files that a task needs whatever its computed values are. Reports missing ones. */
export function checkFiles({ loading, writesHere }: World, task: Task, baseDir: string): readonly NeededFile[] {
  const { module } = task;
  if (module.needs === undefined) return [];
  const cases = possibleParams(task).map((params) => needsOf(task, params));
  const all = new Map(cases.flat().map((need) => [keyOf(need), need]));
  const certain =
    task.loop === undefined || task.loop.kind === 'first_found' || task.loop.kind === 'random_choice'
      ? [...all].filter(([key]) => cases.every((one) => one.some((need) => keyOf(need) === key)))
      : [...all];
  return certain.flatMap(([, need]) => {
    // An invalid template stays as written and was already reported.
    if (need.src.includes(unknownText) || /\{\{|\{%/.test(need.src)) return [];
    const from = { file: task.file, role: task.role, baseDir };
    const kind = need.kind === 'template' ? 'templates' : need.kind === 'vars' ? 'vars' : 'files';
    const path = findFile(loading.options, from, kind, need.src);
    if (path !== undefined) return [{ need, path }];
    const isLeftOut = task.loop !== undefined && task.keywords.when.length > 0;
    reportMissing({ loading, writesHere }, { from, kind, name: need.src, at: placeOf(task, need.src) }, isLeftOut);
    return [];
  });
}

/** Reports a missing file. That is a warning if a condition may leave it out, or if an earlier task may create it. */
export function reportMissing(
  { loading, writesHere }: Pick<World, 'loading' | 'writesHere'>,
  {
    from,
    kind,
    name,
    at,
  }: { readonly from: SearchFrom; readonly kind: string; readonly name: string; readonly at: Location },
  isLeftOut: boolean,
): void {
  const message = `There is no file "${name}" in ${kind}/ or beside the playbook`;
  const help = meant(similarFile(loading.options, from, kind, name));
  const mayBeWritten = writesHere && (help === undefined || !isSlip({ message, help, at }));
  loading.report[isLeftOut || mayBeWritten ? 'warning' : 'error']('playbook/file-not-found', at, message, help);
}

/** Returns the options of a template whose name only a run computes; `undefined` if the task reads no such template. */
export function computedTemplateOf(task: Task): TemplateOptions | undefined {
  const needs = possibleParams(task).flatMap((params) => needsOf(task, params));
  const need = needs.find((one) => one.kind === 'template' && one.src.includes(unknownText));
  return need?.kind === 'template' ? need.options : undefined;
}

function needsOf(task: Task, params: unknown): readonly Need[] {
  try {
    return task.module.needs?.(params, context) ?? [];
  } catch {
    // The module may reject the placeholders for unknown values. Then nothing is reported.
    return [];
  }
}

function keyOf(need: Need): string {
  return `${need.kind} ${need.src}`;
}

/** Returns the location of the argument that names a file. */
function placeOf(task: Task, src: string) {
  if (task.args.kind === 'dynamic') return task.at;
  const terms = [...task.args.entries.values()];
  const literal = terms.find((term) => term.kind === 'constant' && term.value === src);
  const computed = task.args.entries.get('src') ?? task.args.entries.get('file');
  return (literal ?? computed)?.at ?? task.at;
}
