import type { Module } from '../../modules/contract/define.ts';
import { type Bridge, createRegistry } from '../../modules/contract/registry.ts';
import { builtinModules } from '../../project/builtin-modules.ts';
import type { Modules } from '../../project/playbook/loading.ts';
import { collectionsPaths, pluginPaths, type RolesPlace } from './roles-paths.ts';

/** Creates the registry of the modules that a playbook can use: built-in ones and its own. */
export function createModules(own: readonly Module[] = []): Modules {
  return createRegistry([...builtinModules, ...own]);
}

/** Opens the bridge to the modules of Ansible, with the folders that the project configures. */
export async function openBridge(
  registry: Modules,
  place: RolesPlace,
  collections: readonly string[] = [],
): Promise<Bridge> {
  const { createBridge } = await import('../../project/bridge/bridge.ts');
  const configured = {
    collections: [...collectionsPaths(place), ...collections],
    library: pluginPaths(place, 'modules', 'library'),
    moduleUtils: pluginPaths(place, 'module_utils', 'module_utils'),
    actionPlugins: pluginPaths(place, 'action', 'action_plugins'),
  };
  return createBridge(registry, configured, place);
}
