import type { Module } from '../../module/define.ts';
import { createRegistry } from '../../module/registry.ts';
import { builtinModules } from '../../modules/registry.ts';
import type { Modules } from '../../playbook/loading.ts';

/** Creates the registry of the modules that a playbook can use: built-in ones and its own. */
export function createModules(own: readonly Module[] = []): Modules {
  return createRegistry([...builtinModules, ...own]);
}
