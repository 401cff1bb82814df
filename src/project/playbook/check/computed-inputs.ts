import { ifReached } from '../../../core/diagnostic.ts';
import { findFile } from '../search.ts';
import type { Task } from '../tree.ts';
import { possibleFiles, reportUnread, unread } from './computed-files.ts';
import { computedTemplateOf } from './files.ts';
import { possibleTexts } from './literal-arguments.ts';
import { reachOf, valuesOf } from './reach.ts';
import type { TemplateFiles } from './templates.ts';
import type { View } from './world.ts';

/** Reads the files that the computed name of a task's template or variables may stand for. */
export function checkComputedInputs(view: View, task: Task, templates: TemplateFiles): void {
  if (task.module.name === 'include_vars') checkComputedVariables(view, task);
  else checkComputedTemplates(view, task, templates);
}

/** `define` reads the files that it finds. */
function checkComputedVariables(view: View, task: Task): void {
  const { play, world } = view.scope;
  const folder = task.args.entries.get('dir');
  if (folder?.kind === 'template' && reachOf(view, task) !== 'never')
    world.loading.report.add([unread('folder of variables', folder.at)]);
  const name = task.args.entries.get('file');
  if (name?.kind !== 'template' || possibleTexts(name, task.loop) !== undefined) return;
  const from = { file: task.file, role: task.role, baseDir: play.baseDir };
  if (possibleFiles(world.loading, from, 'vars', name, task) === undefined && reachOf(view, task) !== 'never')
    reportUnread(world.loading, name, 'variables');
}

/** Warns about what is wrong in the templates that a computed name may stand for, or that it could find none. */
function checkComputedTemplates(view: View, task: Task, templates: TemplateFiles): void {
  const { play, world } = view.scope;
  const { loading } = world;
  const name = task.args.entries.get('src');
  const options = name?.kind === 'template' ? computedTemplateOf(task) : undefined;
  if (name?.kind !== 'template' || options === undefined || reachOf(view, task) === 'never') return;
  const from = { file: task.file, role: task.role, baseDir: play.baseDir };
  const named = valuesOf(view, task, name.template)?.map((one) =>
    typeof one === 'string' ? findFile(loading.options, from, 'templates', one) : undefined,
  );
  const paths = named?.every((path) => path !== undefined)
    ? named
    : possibleFiles(loading, from, 'templates', name, task);
  if (paths === undefined) reportUnread(loading, name, 'template');
  for (const path of paths ?? []) loading.report.add(templates.read(path, options, from).found.map(ifReached));
}
