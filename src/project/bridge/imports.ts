import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { localFiles } from '../../system/files.ts';
import type { Installation } from './installation.ts';
import { core, legacy, type Places } from './search.ts';
import type { ModuleSource } from './source.ts';

/** A module in Python with all that it may import. */
export interface Package {
  /** The name by which Python runs the module. */
  readonly main: string;
  /** The files by their path in the archive. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The texts of the module and of the imports that are not part of ansible-core. */
  readonly texts: readonly string[];
}

/** A `module_utils` folder, and its path in the archive. */
interface Root {
  readonly folder: string;
  readonly inside: string;
  readonly isCore?: true;
}

const coreUtils = 'ansible/module_utils';
const importStatement = /^[ \t]*(?:from[ \t]+\S+[ \t]+)?import[ \t]*(?:\([^)]*\)|(?:.*\\\r?\n)*.*)/gm;
const pluginsOf = (collection: string): string => `ansible_collections/${collection.replace('.', '/')}/plugins`;

/**
 * Collects the `module_utils` of a module. It takes each file or package at the top of such a folder whose name occurs
 * in an import. That is more than the module needs, but takes no parser of Python.
 */
export function packageOf(source: ModuleSource, installation: Installation, places: Places): Package {
  const own = [...[...places.folders].map((one) => join(one, 'module_utils')), ...places.configured.moduleUtils];
  const roots: Root[] = [
    ...own.map((folder) => ({ folder, inside: coreUtils })),
    { folder: join(installation.folder, 'module_utils'), inside: coreUtils, isCore: true },
  ];
  const collections = new Set<string>();
  // ansible-core loads parts of `_internal` by computed names.
  const words = new Set(['basic', '_internal', '__init__']);
  const files = new Map<string, Buffer>();
  const texts: string[] = [];
  const addCollection = (name: string): void => {
    const folder = name === core || collections.has(name) ? undefined : places.collection(name);
    if (folder === undefined) return;
    collections.add(name);
    roots.push({ folder: join(folder, 'plugins/module_utils'), inside: `${pluginsOf(name)}/module_utils` });
  };
  const add = (path: string, bytes: Buffer, isCore = false): void => {
    if (files.has(path)) return;
    files.set(path, bytes);
    const text = bytes.toString('latin1');
    if (!isCore) texts.push(text);
    for (const [statement] of text.matchAll(importStatement)) {
      for (const [word] of statement.matchAll(/\w+/g)) words.add(word);
      for (const [, name = ''] of statement.matchAll(/ansible_collections\.(\w+\.\w+)/g)) addCollection(name);
    }
  };
  const main = `${modulesFolder(source.collection)}/${source.name.replaceAll('.', '/')}`;
  addCollection(source.collection);
  add(`${main}.py`, source.bytes);
  add('ansible/__init__.py', Buffer.from(`__version__ = "${installation.version}"\n`), true);
  for (let before = 0; before < files.size; ) {
    before = files.size;
    for (const { folder, inside, isCore } of roots) {
      const named = localFiles.list(folder).filter((name) => words.has(name.replace(/\.py$/, '')));
      for (const path of named.flatMap((name) => pythonFiles(folder, name)))
        if (!files.has(`${inside}/${path}`)) add(`${inside}/${path}`, readFileSync(join(folder, path)), isCore);
    }
    for (const [path, text] of redirects([core, ...collections], texts, places)) add(path, Buffer.from(text));
  }
  return { main: main.replaceAll('/', '.'), files: withPackages(files), texts };
}

function modulesFolder(collection: string): string {
  if (collection === legacy) return 'ansible/legacy';
  return collection === core ? 'ansible/modules' : `${pluginsOf(collection)}/modules`;
}

function pythonFiles(root: string, path: string): readonly string[] {
  const found = statSync(join(root, path), { throwIfNoEntry: false });
  if (found?.isDirectory() !== true) return found !== undefined && path.endsWith('.py') ? [path] : [];
  return localFiles.list(join(root, path)).flatMap((name) => pythonFiles(root, `${path}/${name}`));
}

/** Returns a file for each import that a runtime.yml redirects. It puts the target in its own place. */
function redirects(collections: readonly string[], texts: readonly string[], places: Places): [string, string][] {
  const imported = new Set(texts.flatMap((text) => text.match(/(?<=module_utils\.)[\w.]+/g) ?? []));
  return collections.flatMap((collection) =>
    Object.entries(places.routing(collection).plugin_routing.module_utils).flatMap(
      ([name, { redirect }]): [string, string][] => {
        if (redirect === undefined || !imported.has(name)) return [];
        const target = redirect.startsWith('ansible_collections.')
          ? redirect
          : redirect.replace(/^\w+\.\w+/, 'ansible_collections.$&.plugins.module_utils');
        const inside = collection === core ? coreUtils : `${pluginsOf(collection)}/module_utils`;
        const text = `import sys\nimport ${target} as target\nsys.modules[__name__] = target\n`;
        return [[`${inside}/${name.replaceAll('.', '/')}.py`, text]];
      },
    ),
  );
}

/** Adds the `__init__.py` that collections leave out. */
function withPackages(files: ReadonlyMap<string, Buffer>): ReadonlyMap<string, Buffer> {
  const empty = new Map<string, Buffer>();
  for (const path of files.keys()) {
    for (let folder = posix.dirname(path); folder !== '.'; folder = posix.dirname(folder))
      empty.set(`${folder}/__init__.py`, Buffer.alloc(0));
  }
  return new Map([...empty, ...files]);
}
