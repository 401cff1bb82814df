import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from './run.ts';
import { labNetwork } from './shape.ts';

const interfaces = '/sys/class/net';

/**
 * Returns the name of a lab's bridge. Linux limits interface names to 15 characters, so it contains the lab's number
 * and not its name.
 */
export function bridgeName(index: number): string {
  return `hlb-lab${index}`;
}

/**
 * Returns the alias of a lab's bridge. It contains the lab's name, so that the bridge can be found without the lab's
 * state.
 */
const aliasOf = (lab: string): string => `hlb lab ${lab}`;

/** Returns the bridges of a lab: one, or none. */
export function bridgesOf(lab: string): readonly string[] {
  return readdirSync(interfaces).filter((name) => {
    const alias = join(interfaces, name, 'ifalias');
    return name.startsWith('hlb-lab') && existsSync(alias) && readFileSync(alias, 'utf8').trim() === aliasOf(lab);
  });
}

/** Creates the bridge that connects the hosts of a lab. The machine itself has the first address. */
export async function ensureBridge(lab: string, index: number): Promise<void> {
  const bridge = bridgeName(index);
  if (!bridgeExists(index)) await must('ip', ['link', 'add', bridge, 'type', 'bridge']);
  await must('ip', ['link', 'set', bridge, 'alias', aliasOf(lab)]);
  // The default route of the hosts leads here. What they send to other networks must not leave the machine.
  writeFileSync(`/proc/sys/net/ipv4/conf/${bridge}/forwarding`, '0');
  await must('ip', ['addr', 'replace', `${labNetwork(index).gateway}/24`, 'dev', bridge]);
  await must('ip', ['link', 'set', bridge, 'up']);
}

export async function removeBridges(lab: string): Promise<void> {
  for (const bridge of bridgesOf(lab)) await must('ip', ['link', 'delete', bridge]);
}

export function bridgeExists(index: number): boolean {
  return existsSync(join(interfaces, bridgeName(index)));
}
