import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Installation } from '../../cluster/adoption/found.ts';
import type { Redactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { command } from '../../host/ask.ts';
import type { System } from '../../system/system.ts';
import { loadInput } from '../input/load.ts';
import type { Passwords } from '../play/passwords.ts';
import { problem } from '../problem.ts';
import { describedHosts, describingPlay } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { type ReadOnlyRun, readOnlyRun } from '../read-only/run.ts';
import { ask, type NoAnswer } from '../read-only/ask.ts';
import { installation } from './installation.ts';
import type { AdoptOptions } from './options.ts';

export interface Reached {
  /** With `ansible_become` if the user needs it. */
  readonly login: JsonObject;
  readonly shell: Shell;
  readonly host: Installation;
}

/** Logs in as root, or as a user who becomes root, and reads the host. `endpoints` are those whose names it resolves. */
export type Reach = (login: JsonObject, endpoints: readonly string[]) => Promise<Result<Reached, NoAnswer>>;

export interface Around {
  readonly options: AdoptOptions;
  readonly system: System;
  readonly redactor: Redactor;
  readonly passwords?: Passwords;
}

const userId = command(['id', '-u']);

export const addressIn = ({ ansible_host: host }: JsonObject): string => (typeof host === 'string' ? host : '');

/** The names in the inventory below mean nothing to the operator. */
function withAddress(failure: NoAnswer, login: JsonObject): NoAnswer {
  const plain = (text: string): string =>
    text.replaceAll(/"(user|root)-\d+" at /g, '').replaceAll(/\b(user|root)-\d+\b(?![@.-])/g, addressIn(login));
  return {
    ...failure,
    message: plain(failure.message),
    ...(failure.help === undefined ? {} : { help: plain(failure.help) }),
  };
}

/** Gives `work` the hosts behind some logins, through an inventory that exists only until it is read. */
export async function withLogins(
  logins: readonly JsonObject[],
  { options, system, redactor, passwords }: Around,
  work: (reach: Reach, run: ReadOnlyRun) => Promise<number>,
): Promise<number> {
  const hosts = logins.flatMap((login, at) => [
    [`user-${at}`, { ...login, ansible_become: false }] as const,
    [`root-${at}`, { ...login, ansible_become: true }] as const,
  ]);
  const folder = mkdtempSync(join(tmpdir(), 'hlb-adopt-'));
  const path = join(folder, 'inventory.json');
  writeFileSync(path, JSON.stringify({ all: { hosts: Object.fromEntries(hosts) } }));
  // The password of the vault is for the new project, and is asked for only if that has a secret.
  const own = { inventory: [path], extraVars: options.extraVars ?? [] };
  const loaded = await loadInput([], own, system, redactor).finally(() => rmSync(folder, { recursive: true }));
  const input = withOwnPlay(loaded, 'hlb adopt', describingPlay('all'));
  return readOnlyRun({ input, diagnostics: [], options, passwords, system }, async (run) => {
    const [play] = input.playbooks.flatMap(({ plays }) => plays);
    if (play === undefined) throw new Error('The play of hlb adopt was not read');
    const described = await describedHosts(run.run, play);
    if (!described.ok) return run.refuse([problem('cli/nothing-to-ask', described.error)]);
    const shells = new Map(described.value.map(({ node, shell }) => [node.name, shell]));
    return work(async (login, endpoints) => {
      const [plain, root] = ['user', 'root'].map((kind) => shells.get(`${kind}-${logins.indexOf(login)}`));
      if (plain === undefined || root === undefined) throw new Error('hlb adopt tried a login that it had not listed');
      const isRoot = await ask(plain, { observe: () => [userId], read: (seen) => seen(userId).stdout.trim() === '0' });
      if (!isRoot.ok) return err(withAddress(isRoot.error, login));
      const shell = isRoot.value ? plain : root;
      const host = await ask(shell, installation(endpoints));
      if (!host.ok) return err(withAddress(host.error, login));
      return ok({ login: { ...login, ...(isRoot.value ? {} : { ansible_become: true }) }, shell, host: host.value });
    }, run);
  });
}
