import type { Command } from 'commander';
import { exitCodes } from '../../../core/exit-codes.ts';
import { builtinModules } from '../../../modules/registry.ts';
import { allNames } from '../doc.ts';
import { explanations } from '../../explanations.ts';
import type { System } from '../../../system/system.ts';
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
  const names = [...allNames().values()].flat().filter((name) => /^\w+$/.test(name));
  const tree = commandTree(program, { doc: [...new Set(names)].sort(), explain: [...explanations().keys()] });
  const modules = builtinModules.map((module) => module.name);
  out.write(writers[shell](withModules(tree, modules)));
  return exitCodes.ok;
}

type Tree = ReturnType<typeof commandTree>;

/** Adds the module names to the `--module` option of `hlb run`. */
function withModules(tree: Tree, modules: readonly string[]): Tree {
  const commands = tree.commands.map((one) =>
    one.path.join(' ') === 'run'
      ? {
          ...one,
          options: one.options.map((option) =>
            option.names.includes('--module') ? { ...option, choices: modules } : option,
          ),
        }
      : one,
  );
  return { ...tree, commands };
}
