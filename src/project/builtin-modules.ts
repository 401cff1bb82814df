import type { Module } from '../modules/contract/define.ts';
import * as commands from '../modules/commands.ts';
import * as control from '../modules/control.ts';
import * as files from '../modules/files.ts';
import * as kubernetes from '../cluster/modules.ts';
import * as net from '../modules/net.ts';
import * as packages from '../modules/packages.ts';
import * as system from '../modules/system.ts';

/** The built-in modules by the folder that holds them, in the order of the reference. */
export const moduleGroups: Readonly<Record<string, readonly Module[]>> = {
  kubernetes: Object.values(kubernetes).map((module) => ({ downloads: false, ...module })),
  files: Object.values(files),
  packages: Object.values(packages),
  system: Object.values(system),
  commands: Object.values(commands),
  net: Object.values(net),
  control: Object.values(control),
};

export const builtinModules: readonly Module[] = Object.values(moduleGroups)
  .flat()
  .toSorted((one, other) => (one.name < other.name ? -1 : 1));

export const isPublic = (module: Module): boolean => module.internal !== true;
