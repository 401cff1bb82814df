import type { Context } from '../../module/define.ts';
import type { Need, TemplateOptions } from '../../module/need.ts';
import { unknownText } from '../read/cases.ts';
import { findFile, meant, similarFile } from '../search.ts';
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
    const similar = similarFile(loading.options, from, kind, need.src);
    const message = `There is no file "${need.src}" in ${kind}/ or beside the playbook`;
    // Only a warning if a condition may skip the loop item with this file, or if an earlier task may create it. The
    // latter does not apply if a similar file exists, because then the name is probably misspelt.
    const isLeftOut = task.loop !== undefined && task.keywords.when.length > 0;
    const severity = isLeftOut || (writesHere && similar === undefined) ? 'warning' : 'error';
    loading.report[severity]('playbook/file-not-found', placeOf(task, need.src), message, meant(similar));
    return [];
  });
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
