import type { Diagnostic } from '../core/diagnostic.ts';
import { didYouMean } from '../core/suggest.ts';
import type { CliCode } from './codes.ts';

/** Returns the error of a command that does nothing without hosts. */
export const noInventory = (): Diagnostic =>
  problem(
    'cli/no-inventory',
    'No inventory was given',
    'Change to your project, or name an inventory with -i or HLB_INVENTORY. "hlb init" creates a project for new hosts, and "hlb adopt USER@HOST" for a running cluster',
  );

/** Creates a diagnostic about the command line, which has no place in a file. */
export function problem(code: CliCode, message: string, help?: string): Diagnostic {
  return { code, severity: 'error', message, ...(help === undefined ? {} : { help }) };
}

export function unknownHost(host: string, hosts: Iterable<string>): Diagnostic {
  const help = didYouMean(host, hosts) ?? '"hlb inventory --graph" shows the hosts';
  return problem('cli/unknown-host', `The inventory has no host "${host}"`, help);
}
