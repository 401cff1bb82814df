import { hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { loadPlaybooks } from '../../project/playbook/load.ts';
import { counted } from '../../report/counted.ts';
import { writeDiagnostics } from '../diagnostics.ts';
import { refuseCopiedDue } from '../due/copied-playbook.ts';
import { type Input, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';

/** Runs `hlb check`, which reports all errors that can be found without a connection. */
export async function check(
  playbooks: readonly string[],
  options: InputOptions & OutputOptions,
  system: System,
): Promise<number> {
  const { out } = system;
  const input = await loadInput(playbooks, { ...options, isCheck: true }, system);
  const isNothing = playbooks.length === 0 && !input.hasInventory;
  const help = 'Name playbooks, or an inventory with -i';
  const diagnostics = [
    ...input.diagnostics,
    ...(playbooks.length > 0 ? [] : loadPlaybooks([], { ...input.loadOptions, isInventoryCheck: true }).diagnostics),
    ...refuseCopiedDue(),
    ...(isNothing ? [problem('cli/no-inventory', 'There is nothing to check', help)] : []),
  ];
  writeDiagnostics(diagnostics, {
    ...options,
    output: out,
    color: options.color && out.color,
    redactor: input.redactor,
  });
  if (options.format === 'text') out.write(bridgedText(input));
  if (hasErrors(diagnostics)) return exitCodes.badInput;
  if (options.format === 'text' && diagnostics.length === 0) {
    const plays = input.playbooks.reduce((sum, playbook) => sum + playbook.plays.length, 0);
    const hosts = input.hasInventory ? `, ${counted(input.inventory.hosts.size, 'host')}` : '';
    out.write(`No mistakes: ${counted(input.playbooks.length, 'playbook')}, ${counted(plays, 'play')}${hosts}\n`);
  }
  return exitCodes.ok;
}

/** Lists the modules that come from Ansible, with their files. */
function bridgedText({ bridged }: Input): string {
  const lines = new Set(bridged.map(({ task: { module } }) => `  ${module.name}  ${module.bridged?.path ?? ''}\n`));
  return lines.size === 0 ? '' : `Bridged modules, which need Python on the host:\n${[...lines].sort().join('')}`;
}
