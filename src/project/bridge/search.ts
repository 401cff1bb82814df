import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { perKey } from '../../core/memo.ts';
import { localFiles } from '../../system/files.ts';
import type { Cache } from './cache.ts';
import type { Installation } from './installation.ts';
import { type Routing, readRouting } from './routing.ts';

/** The folders that the environment or ansible.cfg names, or else Ansible's defaults. */
export interface ConfiguredPaths {
  readonly collections: readonly string[];
  readonly library: readonly string[];
  readonly moduleUtils: readonly string[];
  readonly actionPlugins: readonly string[];
}

/** Where the parts of Ansible are. */
export interface Places {
  readonly installation: Installation | undefined;
  readonly configured: ConfiguredPaths;
  /** The folders of the playbooks and roles that were read so far. */
  readonly folders: ReadonlySet<string>;
  /** Returns the folder of a collection, such as `community.general`; for `ansible.builtin` that of the package. */
  readonly collection: (name: string) => string | undefined;
  readonly routing: (collection: string) => Routing;
}

export const core = 'ansible.builtin';

export function createPlaces(
  installation: Installation | undefined,
  configured: ConfiguredPaths,
  folders: ReadonlySet<string>,
  cache: Cache,
): Places {
  const collection = (name: string): string | undefined =>
    name === core
      ? installation?.folder
      : collectionRoots({ installation, configured, folders })
          .map((root) => join(root, 'ansible_collections', ...name.split('.')))
          .find((path) => existsSync(path));
  const routingAt = perKey((path: string) => readRouting(path, cache));
  const routing = (name: string): Routing => {
    const folder = collection(name);
    const file = name === core ? 'config/ansible_builtin_runtime.yml' : 'meta/runtime.yml';
    return routingAt(folder === undefined ? '' : join(folder, file));
  };
  return { installation, configured, folders, collection, routing };
}

/** Returns the folders that may contain `ansible_collections`, in Ansible's order. */
export function collectionRoots(places: Pick<Places, 'installation' | 'configured' | 'folders'>): readonly string[] {
  return [
    ...[...places.folders].map((folder) => join(folder, 'collections')),
    ...places.configured.collections,
    ...(places.installation?.searchPath ?? []),
  ].map((root) => resolve(basename(root) === 'ansible_collections' ? dirname(root) : root));
}

/** The file of a module. */
export interface ModuleFile {
  readonly kind: 'file';
  /** `ansible.legacy` for a file in a `library/`. */
  readonly collection: string;
  /** The name within the collection. */
  readonly name: string;
  readonly path: string;
}

export type Found =
  | ModuleFile
  | { readonly kind: 'native'; readonly name: string }
  | { readonly kind: 'action-plugin' }
  | { readonly kind: 'removed'; readonly advice: string | undefined }
  | { readonly kind: 'no-collection'; readonly collection: string };

export const legacy = 'ansible.legacy';

/**
 * Finds a module as Ansible does. A short name is searched in `collections`, then in each `library/`, that of the folder
 * `first` before the others, and then in ansible-core, which redirects the names of Ansible 2.9 to their collections.
 */
export function findModule(
  name: string,
  { collections, first }: { readonly collections: readonly string[]; readonly first: string | undefined },
  places: Places,
  isNative: (name: string) => boolean,
): Found | undefined {
  const follow = (full: string, trail: readonly string[]): Found | undefined => {
    if (isNative(full)) return { kind: 'native', name: full };
    const [, collection, short] = /^(\w+\.\w+)\.([\w-]+(?:\.[\w-]+)*)$/.exec(full) ?? [];
    if (collection === undefined || short === undefined || trail.includes(full)) return undefined;
    const found = collection === legacy ? inLibraries(short, first, places) : inCollection(collection, short, places);
    return typeof found === 'string' ? follow(found, [...trail, full]) : found;
  };
  if (name.includes('.')) return follow(name, []);
  const listed = collections
    .filter((collection) => places.collection(collection) !== undefined)
    .map((collection) => follow(`${collection}.${name}`, []));
  return listed.find((found) => found !== undefined) ?? follow(`${legacy}.${name}`, []);
}

/** Returns the module, or the name to search next. */
function inLibraries(name: string, first: string | undefined, { folders, configured }: Places): Found | string {
  const below = (part: string): readonly string[] =>
    [...(first === undefined ? [] : [first]), ...folders].map((folder) => join(folder, part));
  const plugins = [...below('action_plugins'), ...configured.actionPlugins];
  if (plugins.some((folder) => existsSync(join(folder, `${name}.py`)))) return { kind: 'action-plugin' };
  const path = [...below('library'), ...configured.library]
    .flatMap((folder) => [folder, ...localFiles.list(folder).map((inner) => join(folder, inner))])
    .map((folder) => fileOf(folder, name))
    .find((one) => one !== undefined);
  return path === undefined ? `${core}.${name}` : { kind: 'file', collection: legacy, name, path };
}

/** Returns the module, or the name that it redirects to. */
function inCollection(collection: string, name: string, places: Places): Found | string | undefined {
  const folder = places.collection(collection);
  if (folder === undefined) return collection === core ? undefined : { kind: 'no-collection', collection };
  const { modules, action } = places.routing(collection).plugin_routing;
  const route = modules[name];
  if (route?.tombstone !== undefined) return { kind: 'removed', advice: route.tombstone.warning_text };
  if (route?.redirect !== undefined) return route.redirect;
  const inner = name.replaceAll('.', '/');
  // The one plugin of kubernetes.core only finds relative paths in files/, and renders the templates of k8s, which hlb has.
  const hasPlugin = collection !== 'kubernetes.core' && existsSync(join(folder, 'plugins/action', `${inner}.py`));
  if (hasPlugin || (route?.action_plugin ?? action[name]?.redirect) !== undefined) return { kind: 'action-plugin' };
  const file = join(folder, collection === core ? 'modules' : 'plugins/modules', inner);
  const path = fileOf(dirname(file), basename(file));
  return path === undefined ? undefined : { kind: 'file', collection, name, path };
}

/** Files beside a module that are no modules: its documentation, modules of hlb, and what editors and Python leave. */
const otherEndings = /\.(ya?ml|json|m?[jt]s|md|rst|txt|ini|pyc|pyo|swp|bak|orig|rpm|retry)$|~$/;

/** A module may have any ending or none. Many have a `.ps1` for Windows, and a `.py` with only its documentation. */
function fileOf(folder: string, name: string): string | undefined {
  const files = localFiles
    .list(folder)
    .filter((file) => file.replace(/\.[^.]*$/, '') === name && !otherEndings.test(file))
    .map((file) => join(folder, file))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true);
  return files.find((path) => path.endsWith('.py')) ?? files[0];
}
