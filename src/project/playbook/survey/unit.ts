import { basename, dirname, normalize } from 'node:path';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import { folderOf, resolvePath } from '../../../core/project-files.ts';
import { loadPlaybooks } from '../load.ts';
import type { LoadOptions } from '../loading.ts';
import { isImportPlaybook } from '../read/playbook.ts';
import { type Reason, reasonOf } from './reason.ts';

/** A part of a tree that runs by itself or is used by others. */
export interface Unit {
  readonly kind: 'playbook' | 'role' | 'tasks' | 'inventory';
  readonly path: string;
  /**
   * `conditional`: unsupported features are only behind a condition, and a host that reaches them fails. `incomplete`:
   * the only problems are files and roles that are not in the tree. `unchecked`: nothing was found, but a file could
   * not be read.
   */
  readonly verdict: 'unchanged' | 'unchecked' | 'conditional' | 'incomplete' | 'refused';
  readonly reasons: readonly Reason[];
  /** The files that were read to check the unit. */
  readonly files: ReadonlySet<string>;
}

export function unitOf(
  kind: Unit['kind'],
  path: string,
  diagnostics: readonly Diagnostic[],
  files: ReadonlySet<string> = new Set(),
): Unit {
  const found = diagnostics
    .map((diagnostic) => ({ diagnostic, reason: reasonOf(diagnostic) }))
    .filter(
      ({ diagnostic: { severity, conditional }, reason }) =>
        severity === 'error' || conditional === true || reason.kind === 'unchecked' || reason.kind === 'fact',
    );
  const certain = found.filter(({ diagnostic }) => diagnostic.severity === 'error');
  const isMissing = certain.every(({ reason }) => reason.kind === 'missing');
  const isUnchecked = found.every(({ reason }) => reason.kind === 'unchecked');
  const passed = found.length === 0 ? 'unchanged' : isUnchecked ? 'unchecked' : 'conditional';
  const verdict = certain.length === 0 ? passed : isMissing ? 'incomplete' : 'refused';
  return { kind, path, verdict, reasons: found.map(({ reason }) => reason), files };
}

/** Checks a playbook and everything it imports. */
export function playbookUnit(path: string, options: LoadOptions): Unit {
  const { files, recording } = recorded(options);
  return unitOf('playbook', path, loadPlaybooks([path], recording).diagnostics, files);
}

/** Returns the file that a playbook imports if it does nothing else, like the old name of a playbook. */
export function importedAlone(path: string, options: LoadOptions): string | undefined {
  const source = { path, text: options.readFile(path) ?? '' };
  const { root, diagnostics } = (options.parse ?? parseYaml)(source);
  if (root?.kind !== 'sequence' || root.items.length !== 1 || diagnostics.length > 0) return undefined;
  const entries = root.items.flatMap((item) => (item.kind === 'mapping' ? item.entries : []));
  const [imported, ...others] = entries.filter(({ key }) => key.text !== 'name');
  if (imported?.value.kind !== 'scalar' || others.length > 0 || !isImportPlaybook(imported.key.text)) return undefined;
  const file = resolvePath(folderOf(path), imported.value.text);
  return options.exists(file) ? file : undefined;
}

/** Codes that depend on the user of a role or tasks file, which is unknown here. */
const ofTheUser = new Set([
  'playbook/undefined-variable',
  'playbook/unknown-handler',
  'playbook/unknown-group',
  'playbook/unknown-host',
  'args/missing-parameter',
]);

/** Checks a role as if a play used it, with every tasks file in it. */
export function roleUnit(path: string, options: LoadOptions): Unit {
  const { files, recording } = recorded(options);
  const first = loadAs(
    `- hosts: all\n  roles: [${JSON.stringify(basename(path))}]\n`,
    projectOf(path),
    recording,
    dirname(path),
  );
  const others = options
    .list(`${path}/tasks`)
    .filter((name) => /\.ya?ml$/.test(name) && !files.has(normalize(`${path}/tasks/${name}`)));
  const rest = others.map((name) => playOf(partOfRole(path, name)));
  const second = rest.length === 0 ? [] : loadAs(rest.join(''), projectOf(path), recording, dirname(path));
  const found = [...first, ...second].filter(({ code, message }) => !ofTheUser.has(code) || isOfTask(code, message));
  return unitOf('role', path, found, files);
}

/** Checks a tasks file that nothing else has read. */
export function tasksUnit(path: string, options: LoadOptions): Unit {
  const { files, recording } = recorded(options);
  const [, role, name] = /^(.+)\/tasks\/(.+)$/.exec(path) ?? [];
  const isOfRole = role !== undefined && options.exists(`${role}/tasks/main.yml`);
  const whole = `import_tasks: ${JSON.stringify(path.startsWith('/') ? path : `./${path}`)}`;
  const diagnostics = isOfRole
    ? loadAs(playOf(partOfRole(role, name ?? '')), projectOf(role), recording, dirname(role))
    : loadAs(playOf(whole), '.', recording);
  const found = diagnostics.filter(({ code, message }) => !ofTheUser.has(code) || isOfTask(code, message));
  return unitOf('tasks', path, found, files);
}

/** Returns true for a missing module parameter, which is an error no matter who uses the task. */
function isOfTask(code: string, message: string): boolean {
  return code === 'args/missing-parameter' && !message.startsWith('The role ');
}

function partOfRole(role: string, file: string): string {
  return `include_role: {name: ${JSON.stringify(basename(role))}, tasks_from: ${JSON.stringify(file)}}`;
}

function playOf(task: string): string {
  return `- hosts: all\n  tasks:\n    - ${task}\n`;
}

/** Returns the folder where the playbooks of a role usually are: a role can also use files beside them. */
function projectOf(role: string): string {
  const folder = dirname(role);
  return basename(folder) === 'roles' ? dirname(folder) : folder;
}

/** Checks a generated playbook in a folder. Roles in `roles` take precedence over others with the same name. */
function loadAs(text: string, folder: string, options: LoadOptions, roles = folder): readonly Diagnostic[] {
  const path = `${folder}/.hlb-survey.yml`;
  const readFile = (one: string): string | undefined => (one === path ? text : options.readFile(one));
  return loadPlaybooks([path], { ...options, readFile, rolesPaths: [roles, ...options.rolesPaths] }).diagnostics;
}

function recorded(options: LoadOptions): { readonly files: Set<string>; readonly recording: LoadOptions } {
  const files = new Set<string>();
  const readFile = (path: string): string | undefined => {
    const text = options.readFile(path);
    if (text !== undefined) files.add(normalize(path));
    return text;
  };
  return { files, recording: { ...options, readFile } };
}
