import type { System } from '../../system/system.ts';
import { backupKey } from '../backup-key.ts';
import { refuse } from '../diagnostics.ts';
import { readExtraVars } from '../input/extra-vars.ts';
import type { Input } from '../input/load.ts';
import { offerEdit } from '../verbs/inventory-edits.ts';
import { withSettings } from '../verbs/setting-edits.ts';
import type { PlayOptions } from './options.ts';

const setting = 'backup_recipients';

/** Only a person can store a copy of a new key, so a run without a terminal makes none, and its playbook refuses. */
export function needsBackupKey(
  { playbooks, inventory, extraVars }: Input,
  { check }: PlayOptions,
  system: System,
): boolean {
  const layers = [...inventory.groups.values(), ...inventory.hosts.values()].flatMap(({ vars }) => vars);
  return (
    system.canAsk &&
    check !== true &&
    playbooks.some(({ plays }) => plays.some(({ declared }) => declared?.savesBackup)) &&
    ![extraVars, ...layers].some((layer) => layer.has(setting))
  );
}

/** Makes the key, and offers to add it to the inventory. Returns the options with which this run uses it, or an exit code. */
export async function withBackupKey(input: Input, options: PlayOptions, system: System): Promise<PlayOptions | number> {
  const key = await backupKey(system);
  if (!key.ok) return refuse([key.error], system, options);
  for (const line of key.value.lines) system.err.write(`${line}\n`);
  const given = JSON.stringify({ [setting]: [key.value.recipient] });
  const { variables } = readExtraVars([given], () => undefined);
  const edit = withSettings(input.inventory, variables, [...variables]);
  await offerEdit({ ...edit, task: `Set ${setting} to [${key.value.recipient}]` }, input, options, system);
  return { ...options, extraVars: [...(options.extraVars ?? []), given] };
}
