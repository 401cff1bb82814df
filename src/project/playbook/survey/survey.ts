import { basename, dirname } from 'node:path';
import { messageOf, tried } from '../../../core/result.ts';
import type { Source } from '../../../core/source.ts';
import { NotUtf8, readingText } from '../../../core/text-file.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import type { LoadOptions } from '../loading.ts';
import { scalarText } from '../read/values.ts';
import { kindOfFile, pluginKind } from './kinds.ts';
import { readingOnce } from './reading-once.ts';
import type { Reason } from './reason.ts';
import { importedAlone, playbookUnit, roleUnit, tasksUnit, type Unit, unitOf } from './unit.ts';

/** The parts of a tree, each with the result of its check. */
export interface Survey {
  readonly units: readonly Unit[];
  /** Files outside playbooks and roles that hlb would not use. */
  readonly beside: readonly Reason[];
}

/** Checks every playbook, role and tasks file among the given files. It runs nothing and contacts no host. */
export function surveyFiles(paths: readonly string[], given: LoadOptions): Survey {
  const options = readingOnce(given);
  const kinds = new Map(paths.map((path) => [path, kindOf(path, options)]));
  const of = (kind: string): readonly string[] => paths.filter((path) => kinds.get(path) === kind);
  const beside = [
    ...of('plugin').flatMap(pluginReason),
    ...of('settings').flatMap((path) => settingReasons(path, options)),
    ...of('requirements').flatMap((path) => requirementReasons(path, options)),
    ...of('collection').map((path) =>
      besideReason(
        'collection',
        `The collection in ${dirname(path)}/: its roles and playbooks are read as such, its plugins are not`,
        path,
      ),
    ),
  ];
  const checked = new Map<string, Unit>();
  const playbooks = of('playbook').map((path) => {
    const file = tried(() => importedAlone(path, options)) ?? path;
    const unit = checked.get(file) ?? guarded('playbook', path, () => playbookUnit(file, options));
    checked.set(file, unit);
    return { ...unit, path };
  });
  const roles = rolesAmong(paths).map((path) => guarded('role', path, () => roleUnit(path, options)));
  const read = new Set([...playbooks, ...roles].flatMap((unit) => [...unit.files]));
  const tasks = of('tasks')
    .filter((path) => !read.has(path))
    .map((path) => guarded('tasks', path, () => tasksUnit(path, options)));
  return { units: [...playbooks, ...roles, ...tasks], beside };
}

function kindOf(path: string, options: LoadOptions): string {
  if (pluginKind(path) !== undefined) return 'plugin';
  const isText = /\.(ya?ml|cfg)$/i.test(path);
  const read = readingText(() => (isText ? options.readFile(path) : undefined));
  // The check of a playbook reports the encoding.
  if (!read.ok) return 'playbook';
  const text = read.value;
  return text === undefined || text.includes('\0')
    ? 'other'
    : kindOfFile({ path, text }, options.parse ?? parseYaml, (name) => options.registry.find(name) !== undefined);
}

/** Runs a check and returns an exception as a refused unit, so that one file cannot end the survey. */
function guarded(kind: Unit['kind'], path: string, make: () => Unit): Unit {
  try {
    return make();
  } catch (error) {
    if (error instanceof NotUtf8) return unitOf(kind, path, [error.diagnostic]);
    const message = `hlb failed on it: ${messageOf(error)}`;
    return unitOf(kind, path, [
      { code: 'cli/internal-error', severity: 'error', message, help: 'This is a bug of hlb' },
    ]);
  }
}

/** Returns the folders of roles: those with tasks/main.yml, and those below roles/ with any part of a role. */
function rolesAmong(paths: readonly string[]): readonly string[] {
  const found = paths.flatMap((path) => {
    const folder = dirname(path);
    const role = dirname(folder);
    if (basename(folder) === 'tasks' && /^main\.ya?ml$/i.test(basename(path))) return [role];
    const isPart = ['tasks', 'handlers', 'defaults', 'vars', 'meta'].includes(basename(folder));
    return isPart && basename(dirname(role)) === 'roles' && /\.ya?ml$/i.test(path) ? [role] : [];
  });
  return [...new Set(found)];
}

function besideReason(kind: Reason['kind'], subject: string, path: string): Reason {
  const source: Source = { path, text: '' };
  return { kind, subject, at: { source, start: 0, end: 0 } };
}

function pluginReason(path: string): readonly Reason[] {
  const kind = pluginKind(path);
  return kind === undefined
    ? []
    : [besideReason('plugin', `${kind} ${basename(path, '.py')}, written in Python`, path)];
}

/** Settings of ansible.cfg that change how a playbook runs and that hlb does not read. */
const settings =
  /^(hash_behaviour|jinja2_extensions|jinja2_native|strategy|strategy_plugins|transport|executable|error_on_undefined_vars|invalid_task_attribute_failed|force_handlers|gather_subset|any_errors_fatal|max_fail_percentage|become_method|become_exe|become_flags)\s*[=:]\s*([^\n#;]+)/gm;

function settingReasons(path: string, options: LoadOptions): readonly Reason[] {
  const text = options.readFile(path) ?? '';
  return [...text.matchAll(settings)]
    .filter(([, name, value = '']) => !(name === 'transport' && /^(smart|ssh)\s*$/.test(value)))
    .map(([, name, value = '']) => besideReason('setting', `${name} = ${value.trim()} of ansible.cfg`, path));
}

/** Returns a reason for each collection and role that must be downloaded before a run. */
function requirementReasons(path: string, options: LoadOptions): readonly Reason[] {
  const source: Source = { path, text: options.readFile(path) ?? '' };
  const { root } = parseYaml(source);
  if (root?.kind !== 'mapping') return [];
  const collections = root.entries.find(({ key }) => scalarText(key) === 'collections')?.value;
  if (collections?.kind !== 'sequence') return [];
  return collections.items.flatMap((item) => {
    const name = item.kind === 'mapping' ? item.entries.find(({ key }) => scalarText(key) === 'name')?.value : item;
    if (name?.kind !== 'scalar') return [];
    return [{ kind: 'collection' as const, subject: `${scalarText(name)}, which hlb does not install`, at: name.at }];
  });
}
