import type { Command } from 'commander';
import { hasErrors } from '../../core/diagnostic.ts';
import { printProblems } from '../diagnostics.ts';
import type { System } from '../../system/system.ts';
import { findSettings } from './find.ts';

/** Environment variables that win over a setting, by its name. */
const variables: Readonly<Record<string, readonly string[]>> = {
  inventory: ['HLB_INVENTORY'],
  vaultPasswordFile: ['HLB_VAULT_PASSWORD_FILE', 'ANSIBLE_VAULT_PASSWORD_FILE'],
};

/**
 * Applies the settings of the project to options that are set neither on the command line nor in the environment. Returns
 * false after it has reported wrong settings.
 */
export function applySettings(command: Command, system: System): boolean {
  const open = command.options
    .map((option) => option.attributeName())
    .filter((name) => {
      const source = command.getOptionValueSource(name);
      const isGiven = (variables[name] ?? []).some((variable) => (system.env[variable] ?? '') !== '');
      return (source === undefined || source === 'default') && !isGiven;
    });
  if (!['inventory', 'vaultPasswordFile', 'become', 'forks', 'ansibleModules'].some((name) => open.includes(name)))
    return true;
  const { settings, diagnostics } = findSettings(system);
  printProblems(diagnostics, system);
  if (hasErrors(diagnostics)) return false;
  for (const [name, value] of Object.entries(settings)) {
    // Flags such as --become are either set or absent.
    if (open.includes(name) && value !== false) command.setOptionValueWithSource(name, value, 'config');
  }
  return true;
}
