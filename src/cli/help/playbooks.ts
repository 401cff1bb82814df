import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { playbookOrder } from '../../cluster/rules/order.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { closestFile } from '../../core/suggest.ts';
import type { Page, Part } from '../reference/page.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import { partsOfShipped, type ShippedPlaybook, shippedFolder, shippedPlaybooks } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { verbs } from '../verbs/table.ts';
import { type NewFile, writeNewFiles } from '../write-files.ts';

const verbsOf = (name: string): string =>
  verbs.flatMap((verb) => (verb.playbooks.includes(name) ? `\`hlb ${verb.name}\`` : [])).join(', ');

/** Leaves out the playbooks behind `hlb plan` and `hlb doctor`, which print nothing useful by themselves. */
function groupedPlaybooks() {
  const all = shippedPlaybooks().filter(({ name }) => !['due.yml', 'doctor.yml'].includes(name));
  const others = all.filter(({ name }) => verbsOf(name) === '');
  return new Map([
    ['Run by "hlb apply" when they are pending', others.filter(({ name }) => playbookOrder.includes(name))],
    ['Run by a command of their own', all.filter((one) => !others.includes(one))],
    ['Run only by "hlb play"', others.filter(({ name }) => !playbookOrder.includes(name))],
  ]);
}

export const playbooksPage = (): Page => ({
  title: 'Playbooks',
  parts: [...groupedPlaybooks()].flatMap(([text, playbooks]) => [
    { kind: 'heading', text },
    {
      kind: 'table',
      head: ['playbook', 'what it does', 'inputs'],
      rows: playbooks.map(({ name, summary, inputs }) => [
        `\`${name}\``,
        `${summary} ${verbsOf(name)}`.trim(),
        inputs.map((one) => `\`${one.name}\``).join(', '),
      ]),
    },
  ]),
});

export const playbookPage = ({ name, comment, inputs }: ShippedPlaybook): Page => ({
  title: name,
  parts: [
    { kind: 'code', language: 'text', text: comment },
    ...inputs.map((one): Part => ({ kind: 'text', text: `Input \`${one.name}\` (${one.type}): ${one.description}.` })),
    ...(verbsOf(name) === '' ? [] : [{ kind: 'text', text: `Its command: ${verbsOf(name)}.` } as const]),
  ],
});

/**
 * Runs `hlb playbooks`, which lists the shipped playbooks with their summaries. `hlb play` accepts their names in any
 * folder.
 */
export function listPlaybooks({ out }: System): number {
  for (const [title, playbooks] of groupedPlaybooks()) {
    out.write(`${title}:\n`);
    for (const { name, summary } of playbooks) out.write(`  ${name.padEnd(27)}${summary}\n`);
  }
  return exitCodes.ok;
}

/**
 * Runs `hlb playbooks copy NAME`, which copies a playbook with its imports and roles to the current folder. Never
 * overwrites files.
 */
export function copyPlaybook(name: string, system: System): number {
  const names = shippedPlaybooks().map((one) => one.name);
  if (!names.includes(name)) {
    const near = closestFile(name, names);
    const help = near === undefined ? '"hlb playbooks" lists them' : `Did you mean "${near}"?`;
    return refuse([problem('cli/unknown-name', `hlb has no playbook "${name}"`, help)], system);
  }
  if (name === 'due.yml') {
    const help = 'To add your own checks to "hlb plan", name a file of tasks in the setting "plan_checks"';
    return refuse(
      [problem('cli/copied-playbook', 'A copy of due.yml would miss the checks of later releases', help)],
      system,
    );
  }
  const parts = partsOfShipped(name);
  const taken = parts.find((part) => existsSync(join(system.cwd, part)));
  if (taken !== undefined) {
    const help = 'Copy into an empty folder, or remove it first';
    return refuse([problem('cli/unwritable-file', `"${taken}" already exists, and nothing was copied`, help)], system);
  }
  const failed = writeNewFiles('.', parts.flatMap(shippedFiles));
  if (failed !== undefined) return refuse([failed], system);
  system.out.write(parts.map((part) => `${part}\n`).join(''));
  return exitCodes.ok;
}

/** Returns a shipped file, or all files below a shipped folder. */
function shippedFiles(path: string): readonly NewFile[] {
  const full = join(shippedFolder, path);
  const info = statSync(full);
  if (info.isDirectory()) return readdirSync(full).flatMap((name) => shippedFiles(join(path, name)));
  return [{ path, content: readFileSync(full), mode: info.mode | 0o200 }];
}
