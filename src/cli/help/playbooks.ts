import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodes } from '../../core/exit-codes.ts';
import { closestFile } from '../../core/suggest.ts';
import { writeDiagnostics } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import { partsOfShipped, shippedFolder, shippedPlaybooks } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';

/**
 * Runs `hlb playbooks`, which lists the shipped playbooks with their summaries. `hlb play` accepts their names in any
 * folder.
 */
export function listPlaybooks({ out }: System): number {
  const all = shippedPlaybooks();
  const width = Math.max(...all.map((one) => one.name.length));
  for (const { name, summary } of all) out.write(`${name.padEnd(width)}  ${summary}\n`);
  return exitCodes.ok;
}

/**
 * Runs `hlb playbooks copy NAME`, which copies a playbook with its imports and roles to the current folder. Never
 * overwrites files.
 */
export function copyPlaybook(name: string, { out, err, cwd }: System): number {
  const names = shippedPlaybooks().map((one) => one.name);
  const refuse = (...words: Parameters<typeof problem>): number => {
    writeDiagnostics([problem(...words)], { output: err, format: 'text', color: err.color });
    return exitCodes.badInput;
  };
  if (!names.includes(name)) {
    const near = closestFile(name, names);
    const help = near === undefined ? '"hlb playbooks" lists them' : `Did you mean "${near}"?`;
    return refuse('cli/unknown-name', `hlb has no playbook "${name}"`, help);
  }
  const parts = partsOfShipped(name);
  const taken = parts.find((part) => existsSync(join(cwd, part)));
  if (taken !== undefined) {
    const help = 'Copy into an empty folder, or remove it first';
    return refuse('cli/unwritable-file', `"${taken}" already exists, and nothing was copied`, help);
  }
  for (const part of parts) {
    cpSync(join(shippedFolder, part), join(cwd, part), { recursive: true });
    out.write(`${part}\n`);
  }
  return exitCodes.ok;
}
