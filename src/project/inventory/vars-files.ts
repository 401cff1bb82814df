import { join } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { extensionOf, hasAddedTxt, misnamed, withLowerExtension } from '../../core/file-names.ts';
import { didYouMean } from '../../core/suggest.ts';
import { textsIn } from '../../language/vars/secrets.ts';
import type { Level, Variables } from '../../language/vars/term.ts';
import { joinVariables, variablesOfNode } from '../../language/vars/variables.ts';
import type { Decrypt } from '../../language/vars/vault.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import { listFolder } from './sources.ts';
import { kindOf, readText, shownPath, startOf } from './text.ts';

/** Variables of groups and hosts by name, from the folders beside one inventory or playbook. */
export interface VarsColumn {
  readonly groups: ReadonlyMap<string, Variables>;
  readonly hosts: ReadonlyMap<string, Variables>;
}

interface Context {
  readonly decrypt?: Decrypt;
  readonly onSecret?: (text: string) => void;
  readonly report: (diagnostic: Diagnostic) => void;
}

/** Names of the existing groups and hosts, to report files that match none of them. */
export interface Known {
  readonly groups: ReadonlySet<string>;
  readonly hosts: ReadonlySet<string>;
}

/**
 * Reads `group_vars/` and `host_vars/` in a folder. Names that do not exist yet are included, because add_host or
 * group_by may create them.
 */
export function readVarsFolders(
  folder: string,
  beside: 'inventory' | 'playbook',
  known: Known,
  context: Context,
): VarsColumn {
  const { report } = context;
  const read = (kind: 'group' | 'host', names: ReadonlySet<string>): ReadonlyMap<string, Variables> => {
    const path = join(folder, `${kind}_vars`);
    const column = new Map<string, Variables>();
    for (const [name, files] of filesByName(path, names, report)) {
      const level: Level =
        kind === 'host' ? `${beside}-host-vars` : `${beside}-group-vars${name === 'all' ? '-all' : ''}`;
      const isKnown = names.has(name);
      if (!isKnown) reportUnused(path, name, names, kind, report);
      const inner = isKnown ? context : ofNobody(context);
      column.set(name, joinVariables(files.map((file) => readVarsFile(file, level, `${kind} ${name}`, inner))));
    }
    return column;
  };
  return { groups: read('group', known.groups), hosts: read('host', known.hosts) };
}

/**
 * Returns a context for a file that matches no existing host or group. Missing vault passwords and files that are not
 * YAML mappings, such as a README, are not reported, and errors become warnings.
 */
function ofNobody(context: Context): Context {
  const silent = new Set(['inventory/encrypted', 'vars/vault-locked', 'vars/not-a-mapping']);
  const report = (diagnostic: Diagnostic): void => {
    if (!silent.has(diagnostic.code)) context.report({ ...diagnostic, severity: 'warning' });
  };
  return { ...context, report };
}

function readVarsFile(path: string, level: Level, origin: string, { decrypt, onSecret, report }: Context): Variables {
  const file = readText(path, decrypt, report);
  if (file === undefined) return new Map();
  const { root, documents, diagnostics } = parseYaml(file.source);
  const read = variablesOfNode(root, level, origin, { decrypt, json: extensionOf(path) === '.json' });
  for (const diagnostic of [...diagnostics, ...read.diagnostics]) report(diagnostic);
  const second = documents[1];
  if (second !== undefined) {
    report({
      code: 'inventory/documents',
      severity: 'error',
      message: 'Expected one YAML document, found several',
      at: second.at,
    });
  }
  if (file.isSecret && onSecret !== undefined) {
    for (const { term } of read.variables.values()) for (const text of textsIn(term)) onSecret(text);
  }
  return read.variables;
}

const extensions = ['', '.yml', '.yaml', '.json'];

/** Returns the files for each name, starting with existing hosts or groups. */
function filesByName(
  path: string,
  known: ReadonlySet<string>,
  report: (diagnostic: Diagnostic) => void,
): ReadonlyMap<string, readonly string[]> {
  const kind = kindOf(path);
  if (kind === 'file') {
    const message = `"${shownPath(path)}" is not a folder, and is ignored`;
    report({ code: 'inventory/vars-folder', severity: 'warning', message, at: startOf(path) });
  }
  const names = kind === 'folder' ? namesIn(path, report) : [];
  // Of all.YML and all.yml, the second is later in the list and wins.
  const rest = new Map(names.map((name) => [known.has(name) ? name : withLowerExtension(name), name]));
  const files = new Map<string, readonly string[]>();
  const take = (name: string): void => {
    const [found] = extensions.flatMap((extension) => rest.get(name + extension) ?? []);
    for (const extension of extensions) rest.delete(name + extension);
    if (found !== undefined) files.set(name, filesAt(join(path, found), report));
  };
  for (const name of known) take(name);
  for (const entry of rest.values()) {
    const extension = extensionOf(entry);
    if (isPlain(entry) && extensions.includes(extension)) take(entry.slice(0, entry.length - extension.length));
  }
  return files;
}

/** Lists a folder of variables, and warns of names such as all.yml.txt. */
function namesIn(path: string, report: (diagnostic: Diagnostic) => void): readonly string[] {
  const names = listFolder(path, report);
  for (const name of names.filter(hasAddedTxt)) report(misnamed(shownPath(join(path, name))));
  return names;
}

function filesAt(path: string, report: (diagnostic: Diagnostic) => void): readonly string[] {
  return kindOf(path) === 'folder' ? filesBelow(path, report) : [path];
}

/** Returns true for files that are neither hidden nor backups. */
function isPlain(name: string): boolean {
  return !name.startsWith('.') && !name.endsWith('~');
}

/**
 * Returns the files below a folder, sorted by name, with subfolders in place. Hidden files, backups and files with
 * other extensions are left out.
 */
function filesBelow(path: string, report: (diagnostic: Diagnostic) => void): readonly string[] {
  return namesIn(path, report).flatMap((name) => {
    if (!isPlain(name)) return [];
    const full = join(path, name);
    const extension = extensionOf(name);
    if (kindOf(full) === 'folder') return extension === '' ? filesBelow(full, report) : [];
    return extensions.includes(extension) ? [full] : [];
  });
}

function reportUnused(
  folder: string,
  name: string,
  names: ReadonlySet<string>,
  kind: 'group' | 'host',
  report: (diagnostic: Diagnostic) => void,
): void {
  const help = didYouMean(name, names);
  if (help === undefined) return;
  const message = `No ${kind} is named "${name}", so its variables in "${shownPath(folder)}" are not used`;
  report({ code: 'inventory/unused-vars', severity: 'warning', message, at: startOf(join(folder, name)), help });
}
