import type { Command } from 'commander';
import { allowableCodes } from '../../../cluster/model/finding-codes.ts';
import { releases } from '../../../cluster/model/versions.ts';
import { exitCodes } from '../../../core/exit-codes.ts';
import { builtinModules } from '../../../project/builtin-modules.ts';
import { allNames } from '../doc.ts';
import { explanations } from '../../explanations.ts';
import type { System } from '../../../system/system.ts';
import { loadInput } from '../../input/load.ts';
import { findSettings } from '../../settings/find.ts';
import { bashCompletion } from './bash.ts';
import { fishCompletion } from './fish.ts';
import { commandTree } from './model.ts';
import { zshCompletion } from './zsh.ts';

const writers = { bash: bashCompletion, zsh: zshCompletion, fish: fishCompletion };

/**
 * Runs `hlb completion SHELL`. The script is generated from the command definitions, so that it matches this version.
 */
export function completion(shell: keyof typeof writers, program: Command, { out }: System): number {
  // Exclude test names that are operators, such as "<", since shells do not treat them as words.
  const names = [...allNames().values()].flat().filter((name) => /^\w[\w.-]*$/.test(name));
  const playbooks = allNames().get('playbooks') ?? [];
  const tree = commandTree(program, {
    ...Object.fromEntries(['play', 'plan', 'check', 'playbooks copy'].map((name) => [name, playbooks])),
    '--allow': allowableCodes,
    'run --module': builtinModules.map((module) => module.name),
    upgrade: releases.map(({ patch }) => patch),
    doc: [...new Set(names)].sort(),
    explain: [...explanations().keys()],
  });
  out.write(writers[shell](tree));
  return exitCodes.ok;
}

/** Prints the hosts of the project. The Tab key must not run a project's programs, and bash expands the words. */
export async function completeHosts(system: System): Promise<number> {
  const { inventory } = findSettings(system).settings;
  const options = { ...(inventory && !system.env['HLB_INVENTORY'] && { inventory }), untrusted: true } as const;
  const { hosts } = (await loadInput([], options, system)).inventory;
  for (const name of hosts.keys()) if (/^\w[\w.-]*$/.test(name)) system.out.write(`${name}\n`);
  return exitCodes.ok;
}
