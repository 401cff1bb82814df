import { getOrAdd, once } from '../../core/memo.ts';
import type { Module } from '../../modules/contract/define.ts';
import type { Bridge, Registry, Unavailable } from '../../modules/contract/registry.ts';
import type { System } from '../../system/system.ts';
import { createCache } from './cache.ts';
import { createDocs } from './docs.ts';
import { packageOf } from './imports.ts';
import { findInstallation } from './installation.ts';
import { bridgedModule } from './module.ts';
import { groupsOf } from './routing.ts';
import { type ConfiguredPaths, core, createPlaces, type Found, findModule, type ModuleFile } from './search.ts';
import { type ModuleSource, readSource } from './source.ts';

/** Creates the bridge to the operator's Ansible. It looks for Ansible when a task first names a module that hlb lacks. */
export function createBridge(
  registry: Registry,
  configured: ConfiguredPaths,
  system: Pick<System, 'env' | 'home'>,
): Bridge {
  const cache = createCache(system);
  const folders = new Set<string>();
  const opened = once(() => {
    const found = findInstallation(system.env, cache);
    const places = createPlaces(found.ok ? found.value : undefined, configured, folders, cache);
    return { found, places, docs: found.ok ? createDocs(found.value, places, system.env, cache) : undefined };
  });
  const modules = new Map<string, Module | Unavailable>();
  /** Set while the modules are collected whose documentation is not cached. */
  let undocumented: ModuleSource[] | undefined;

  const load = (file: ModuleFile): Module | Unavailable => {
    const { found, places, docs } = opened();
    const source = readSource(file);
    if (source.style === 'powershell') return { because: 'is written in PowerShell', help: 'hlb manages only Linux' };
    // Such a file only documents a part of the language.
    if (file.collection === core && source.style !== 'python') return { because: 'is no module', help: 'Remove it' };
    if (source.style === 'python' && !found.ok) return noAnsible(found.error);
    if (docs !== undefined && docs.known(source) === undefined) {
      if (undocumented === undefined) docs.ask([source]);
      else undocumented.push(source);
    }
    return bridgedModule({
      source,
      package: source.style === 'python' && found.ok ? packageOf(source, found.value, places) : undefined,
      installation: places.installation,
      options: docs?.known(source) ?? {},
      groups: groupsOf(file.collection, file.name, places.routing(file.collection), places.routing(core)),
    });
  };

  return {
    enter: (folder) => void folders.add(folder),
    find: (name, from) => {
      const { found: ansible, places } = opened();
      const found = findModule(name, from, places, (one) => registry.find(one) !== undefined);
      if (found?.kind === 'native') return registry.find(found.name);
      if (found?.kind === 'file') return getOrAdd(modules, found.path, () => load(found));
      if (!ansible.ok && (found === undefined || found.kind === 'no-collection'))
        return { ...noAnsible(ansible.error), isUnknown: true };
      return found === undefined ? undefined : whyNot(found);
    },
    together: (read) => {
      const wanted: ModuleSource[] = [];
      undocumented = wanted;
      const first = read();
      undocumented = undefined;
      if (wanted.length === 0) return first;
      opened().docs?.ask(wanted);
      modules.clear();
      folders.clear();
      return read();
    },
  };
}

function noAnsible(reason: string): Unavailable {
  return { because: `needs ansible-core, but ${reason}`, help: 'Install ansible-core on this machine' };
}

function whyNot(found: Exclude<Found, { kind: 'file' | 'native' }>): Unavailable {
  if (found.kind === 'removed')
    return { because: 'was removed from its collection', help: found.advice ?? 'Use its successor' };
  if (found.kind === 'action-plugin') {
    return {
      because: 'needs an action plugin, which runs inside Ansible',
      help: 'Use a module that hlb has, or command or shell',
    };
  }
  return {
    because: `belongs to the collection ${found.collection}, which is not installed`,
    help: `Run "ansible-galaxy collection install ${found.collection}"`,
  };
}
