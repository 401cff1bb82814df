import type { Diagnostic } from '../../../core/diagnostic.ts';
import { escapeRegExp } from '../../../core/escape-regexp.ts';
import type { Location } from '../../../core/source.ts';
import type { Term } from '../../../language/vars/term.ts';
import { folderOf, resolvePath } from '../../../core/project-files.ts';
import type { Loading } from '../loading.ts';
import { candidatePaths, findFile, type SearchFrom } from '../search.ts';
import type { Include, Loop, Task } from '../tree.ts';

/**
 * Returns the files that a computed name can refer to, such as all of `vars/` for `vars/{{ ansible_os_family }}.yml`,
 * or the items of a loop over a literal list. Returns `undefined` if too little of the name is literal.
 */
export function possibleFiles(
  loading: Loading,
  from: SearchFrom,
  kind: string,
  term: Term,
  entry?: Task | Include,
): readonly string[] | undefined {
  const items = (entry?.loop === undefined ? searchedBy(term, entry) : itemsNamedBy(term, entry.loop)) ?? [term];
  const found = items.map((item) => filesNamed(loading, from, kind, item));
  const all = found.flatMap((one) => one ?? []);
  return all.length === 0 || found.includes(undefined) ? undefined : all;
}

/** Names a file that the checks could not read, so that it does not count as one without mistakes. */
export function reportUnread({ report }: Loading, name: Term, what: 'tasks' | 'role' | 'variables' | 'template'): void {
  // A name that cannot be computed was reported for that.
  if (name.kind === 'template' && name.template.badCalls !== undefined) return;
  const subject = { tasks: 'file of tasks', role: 'role', variables: 'file of variables', template: 'template' }[what];
  report.add([unread(subject, name.at)]);
}

/** Returns the warning for the file whose name stands at a place. */
export function unread(subject: string, at: Location, because = 'only a run can find it'): Diagnostic {
  const written = at.source.text.slice(at.start, at.end).replace(/^(["'])(.*)\1$/s, '$2');
  return {
    code: 'playbook/unchecked-file',
    severity: 'warning',
    at,
    message: `The ${subject} "${written || at.source.path}" was not checked, since ${because}`,
    help: 'What hlb cannot do in it fails a host that gets there',
  };
}

function filesNamed(loading: Loading, from: SearchFrom, kind: string, term: Term): readonly string[] | undefined {
  if (term.kind === 'template') return matchingFiles(loading, from, kind, term.template.text);
  if (term.kind !== 'constant' || typeof term.value !== 'string') return undefined;
  const path = findFile(loading.options, from, kind, term.value);
  return path === undefined ? [] : [path];
}

/** Returns the files that match a name with templates. A template stands for one path component, without a slash. */
function matchingFiles(loading: Loading, from: SearchFrom, kind: string, text: string): readonly string[] | undefined {
  const written = text
    .replace(/\{\{\s*playbook_dir\s*\}\}/g, absolute(from.baseDir))
    .replace(/\{\{\s*role_path\s*\}\}/g, absolute(from.role?.path ?? from.baseDir));
  if (written.includes('{%') || written.includes('{#')) return undefined;
  const slash = lastSlash(written);
  const folder = written.slice(0, slash + 1);
  const name = written.slice(slash + 1);
  if (folder.includes('{{') || name.replace(/\{\{.*?\}\}/g, '') === '') return undefined;
  const pattern = new RegExp(
    `^${name
      .split(/\{\{.*?\}\}/)
      .map(escapeRegExp)
      .join('[^/]+')}$`,
  );
  const places = folder.startsWith(here)
    ? [resolvePath('.', folder.slice(here.length))]
    : candidatePaths(from, kind, `${folder}x`).map(folderOf);
  return [...new Set(places)].flatMap((place) =>
    loading.options
      .list(place)
      .filter((one) => pattern.test(one))
      .map((one) => resolvePath(place, one)),
  );
}

/** Marks a path that is already complete. */
const here = '\0';

function absolute(path: string): string {
  return here + path;
}

/** Returns the position of the last slash outside templates. */
function lastSlash(written: string): number {
  return written.replace(/\{\{.*?\}\}/g, (inside) => 'x'.repeat(inside.length)).lastIndexOf('/');
}

/** Returns the items that `{{ item }}` stands for: those of a literal list, or the files of with_first_found. */
function itemsNamedBy(term: Term, loop: Loop): readonly Term[] | undefined {
  if (term.kind !== 'template') return undefined;
  if (!new RegExp(`^\\s*\\{\\{\\s*${loop.control.loopVar}\\s*\\}\\}\\s*$`).test(term.template.text)) return undefined;
  const listed = loop.term.kind === 'list' ? loop.term.items : [loop.term];
  if (loop.kind !== 'first_found') return loop.term.kind === 'list' ? listed : undefined;
  return listed.flatMap((item) => firstFound(item) ?? [item]);
}

/** Returns the files of `lookup('first_found', params)`, if the task itself defines `params`. */
function searchedBy(term: Term, entry: Task | Include | undefined): readonly Term[] | undefined {
  const search = /^\s*\{\{\s*lookup\(\s*['"](?:ansible\.builtin\.)?first_found['"],\s*(\w+)\s*\)\s*\}\}\s*$/;
  const [, name = ''] = (term.kind === 'template' ? search.exec(term.template.text) : undefined) ?? [];
  const given = entry?.keywords.vars.findLast((layer) => layer.has(name))?.get(name)?.term;
  if (given === undefined) return undefined;
  return given.kind === 'list' ? given.items : firstFound(given);
}

/** Returns the files of `{files: [...], paths: [...]}` below their path. */
function firstFound(item: Term): readonly Term[] | undefined {
  if (item.kind !== 'mapping') return undefined;
  const part = (name: string): readonly Term[] => {
    const found = item.entries.find(({ key }) => key.kind === 'constant' && key.value === name)?.value;
    return found === undefined ? [] : found.kind === 'list' ? found.items : [found];
  };
  const [path, ...more] = part('paths');
  const folder = path?.kind === 'constant' && typeof path.value === 'string' ? path.value : undefined;
  // Files below several paths or a computed path cannot be determined here.
  if (more.length > 0 || (path !== undefined && folder === undefined)) return undefined;
  return part('files').map((file) => (folder === undefined ? file : below(folder, file)));
}

function below(folder: string, file: Term): Term {
  if (file.kind === 'constant' && typeof file.value === 'string') return { ...file, value: `${folder}/${file.value}` };
  if (file.kind !== 'template') return file;
  return { ...file, template: { ...file.template, text: `${folder}/${file.template.text}` } };
}
