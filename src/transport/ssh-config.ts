import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { err, messageOf, ok, type Result, tried } from '../core/result.ts';
import { decodeText, readingText } from '../core/text-file.ts';
import type { Target } from '../host/session.ts';
import { quoteAll } from '../host/quote.ts';
import { createGate } from './retry.ts';
import { targetArguments } from './target-arguments.ts';

/** The output of `ssh -G`: keywords in lower case, each with its values in order. */
export type SshConfig = ReadonlyMap<string, readonly string[]>;

export interface SshConfigReader {
  /** Returns the configuration for a host; undefined if no configuration file is relevant, which saves starting ssh. */
  readonly read: (target: Target) => Promise<Result<SshConfig | undefined, string>>;
}

/**
 * The keywords that hlb reads. Those with `false` are no reason to start ssh: distributions set them for all users, and they
 * matter only together with others.
 */
const keywords = {
  addressfamily: true,
  bindaddress: true,
  bindinterface: true,
  certificatefile: true,
  controlmaster: false,
  controlpath: true,
  controlpersist: false,
  globalknownhostsfile: true,
  gssapiauthentication: false,
  hashknownhosts: false,
  hostbasedauthentication: true,
  hostkeyalias: true,
  hostname: true,
  identitiesonly: true,
  identityagent: true,
  identityfile: true,
  knownhostscommand: true,
  pkcs11provider: true,
  port: true,
  proxycommand: true,
  proxyjump: true,
  revokedhostkeys: true,
  serveraliveinterval: false,
  stricthostkeychecking: true,
  user: true,
  userknownhostsfile: true,
  verifyhostkeydns: true,
} as const;

export type SshKeyword = keyof typeof keywords;

const reasons = new Set(Object.entries(keywords).flatMap(([keyword, isReason]) => (isReason ? [keyword] : [])));

/** Reports whether a file exists. Called repeatedly for the same few files, so the caller should cache the results. */
export type FileExists = (path: string) => boolean;

/** Returns whether the user has a Kerberos ticket. Without one, GSSAPI has no effect. */
export function hasTicket(env: NodeJS.ProcessEnv, exists: FileExists): boolean {
  return env['KRB5CCNAME'] !== undefined || exists(`/tmp/krb5cc_${userInfo().uid}`);
}

/** The maximum number of shells that ask ssh at the same time, and of hosts that each of them asks about. */
const concurrency = 4;
const together = 16;

const standardFiles = (): readonly string[] => [join(homedir(), '.ssh', 'config'), '/etc/ssh/ssh_config'];

export function createSshConfigReader(
  env: NodeJS.ProcessEnv,
  onWarning: (message: string) => void,
  exists: FileExists,
  files = standardFiles(),
): SshConfigReader {
  const ask = createAsker(env);
  const known = new Map<string, Promise<Result<SshConfig, string>>>();
  let scanned: Result<Scope, Error> | undefined;
  let warned = false;

  const findScope = (): Scope => {
    // With a ticket, GSSAPI matters, which distributions enable for all users.
    const all = hasTicket(env, exists) ? new Set([...reasons, 'gssapiauthentication']) : reasons;
    return mostSpecific(files.map((path) => scopeOf(path, all)));
  };

  return {
    read: async (target) => {
      const wanted = (target.sshArgs ?? []).length > 0;
      scanned ??= readingText(findScope);
      if (!scanned.ok) return err(scanned.error.message);
      // Only ssh can interpret an address such as user@host or ssh://host.
      const plain = /[@/]/.test(target.address) ? undefined : plainOptions(target.sshArgs ?? []);
      const found = plain === undefined ? 'some-hosts' : scanned.value;
      if (plain !== undefined && found === 'nothing') return ok(plain.size === 0 ? undefined : plain);
      const args = targetArguments(target);
      // If the same settings apply to all hosts, ask without the address, which ssh may reject.
      const address = found === 'all-hosts' ? 'localhost' : target.address;
      const key = JSON.stringify([args, address]);
      const asked = known.get(key) ?? ask(args, address);
      known.set(key, asked);
      const config = await asked;
      if (config.ok && found === 'all-hosts')
        return ok(new Map(config.value).set('hostname', [target.address.toLowerCase()]));
      if (config.ok || wanted || config.error !== noSsh) return config;
      if (!warned) onWarning('ssh is not installed here, so ssh_config is not read: set what matters in the inventory');
      warned = true;
      return ok(undefined);
    },
  };
}

const noSsh = 'ssh is not installed here';

interface Question {
  readonly args: readonly string[];
  readonly address: string;
  readonly answer: (config: Result<SshConfig, string>) => void;
}

/**
 * Returns a function that runs `ssh -G` for a host. Requests at the same time share a shell, because starting a process
 * takes hlb 3 ms.
 */
function createAsker(
  env: NodeJS.ProcessEnv,
): (args: readonly string[], address: string) => Promise<Result<SshConfig, string>> {
  const gate = createGate(concurrency);
  const waiting: Question[] = [];
  const askNext = async (): Promise<void> => {
    const questions = waiting.splice(0, together);
    if (questions.length > 0) await askSsh(questions, env);
  };
  return async (args, address) =>
    new Promise((answer) => {
      waiting.push({ args, address, answer });
      setImmediate(() => void gate('', askNext));
    });
}

async function askSsh(questions: readonly Question[], env: NodeJS.ProcessEnv): Promise<void> {
  const end = `hlb-${randomBytes(8).toString('hex')}`;
  const text = questions
    .map(({ args, address }) => `ssh -G ${quoteAll([...args, '--', address])} 2>&1; printf %s "${end}$?${end}"`)
    .join('\n');
  const child = spawn('/bin/sh', ['-c', text], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const left = [...questions];
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    stdout += chunk;
    for (let parts = stdout.split(end); parts.length > 2; parts = stdout.split(end)) {
      const [config = '', code = ''] = parts;
      stdout = parts.slice(2).join(end);
      left.shift()?.answer(answerOf(config, code));
    }
  });
  const ended = await new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(messageOf(error)));
    child.once('close', () => resolve('it was ended'));
  });
  for (const { answer } of left) answer(err(`ssh -G: ${ended}`));
}

function answerOf(text: string, code: string): Result<SshConfig, string> {
  if (code === '0') return ok(parseSshConfig(text));
  return err(code === '127' ? noSsh : `ssh -G failed: ${text.trim()}`);
}

/** Options that hlb can interpret itself, with their valid values. Most of them have no effect on hlb. */
const plain: ReadonlyMap<string, RegExp> = new Map([
  ['userknownhostsfile', /^[^$#%]+$/],
  ['globalknownhostsfile', /^[^$#%]+$/],
  ['stricthostkeychecking', /^(yes|no|off|ask|accept-new)$/],
  ['identitiesonly', /^(yes|no)$/],
  ['connecttimeout', /^\d{1,5}$/],
  ['controlmaster', /^(yes|no|auto)$/],
  ['controlpath', /^none$/],
  ['controlpersist', /^(yes|no|\d{1,5}[smh]?)$/],
  ['serveraliveinterval', /^\d{1,5}$/],
  ['serveralivecountmax', /^\d{1,5}$/],
]);

/**
 * Interprets arguments such as `-o UserKnownHostsFile=/path` without starting ssh, which takes a process and 4 ms per
 * host. Returns undefined if any argument needs ssh.
 */
export function plainOptions(args: readonly string[]): SshConfig | undefined {
  const config = new Map<string, readonly string[]>();
  const words = args.flatMap((word) => (/^-o./.test(word) ? ['-o', word.slice(2)] : [word]));
  for (let at = 0; at < words.length; at += 2) {
    const [, keyword = '', value = ''] = /^(\w+)=([^\s"'\\]+)$/.exec(words[at + 1] ?? '') ?? [];
    const key = keyword.toLowerCase();
    if (words[at] !== '-o' || plain.get(key)?.test(value) !== true) return undefined;
    // As in ssh, the first value of an option applies.
    if (!config.has(key)) config.set(key, [value]);
  }
  return config;
}

export function parseSshConfig(text: string): SshConfig {
  const config = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const at = line.indexOf(' ');
    if (at === -1) continue;
    const key = line.slice(0, at).toLowerCase();
    const values = config.get(key) ?? [];
    values.push(line.slice(at + 1).trim());
    config.set(key, values);
  }
  return config;
}

/**
 * The hosts for which configuration files contain a keyword that may affect hlb. With `all-hosts`, the settings are the same
 * for each, so one call of ssh is enough.
 */
type Scope = 'nothing' | 'all-hosts' | 'some-hosts';

const mostSpecific = (scopes: readonly Scope[]): Scope =>
  (['some-hosts', 'all-hosts'] as const).find((one) => scopes.includes(one)) ?? 'nothing';

/** Returns the scope of a configuration file with those that it includes. */
function scopeOf(path: string, reasons: ReadonlySet<string>): Scope {
  const from = dirname(path);
  const read = new Set<string>();

  const scopeOfFile = (file: string): Scope => {
    // Files that include each other would never end. ssh explains what is wrong.
    if (read.has(file)) return 'some-hosts';
    read.add(file);
    // A file that cannot be read has no settings.
    const text = decodeText(file, tried(() => readFileSync(file)) ?? Buffer.alloc(0));
    const found: Scope[] = [];
    let here: Scope = 'all-hosts';
    for (const line of text.split('\n')) {
      const [keyword = '', ...values] = line
        .trim()
        .replace(/^"(\w+)"/, '$1')
        .split(/[\s=]+/);
      const key = keyword.toLowerCase();
      if (key === 'host') here = values.join(' ') === '*' ? 'all-hosts' : 'some-hosts';
      else if (key === 'match') here = 'some-hosts';
      else if (key === 'include') {
        const included = mostSpecific(values.map(scopeOfIncluded));
        found.push(included === 'nothing' ? included : mostSpecific([included, here]));
      } else if (/^(hostname|canonical.*|controlpath)$/.test(key)) found.push('some-hosts');
      else if (reasons.has(key)) found.push(line.includes('%') ? 'some-hosts' : here);
    }
    return mostSpecific(found);
  };

  /**
   * Returns the scope of the files that an `Include` pattern matches. Only paths, `folder/*` and `folder/*.conf` are read;
   * other patterns are assumed to be relevant.
   */
  const scopeOfIncluded = (pattern: string): Scope => {
    const path = resolve(from, pattern.replace(/^~(?=\/)/, homedir()));
    const [, folder = '', ending] = /^(.*)\/\*(\.\w+)?$/.exec(path) ?? [];
    if (/["'\\$%~?*[]/.test(folder === '' ? path : folder)) return 'some-hosts';
    if (folder === '') return scopeOfFile(path);
    const names = tried(() => readdirSync(folder)) ?? [];
    const files = names.filter((name) => name.endsWith(ending ?? ''));
    return mostSpecific(files.map((name) => scopeOfFile(join(folder, name))));
  };

  return scopeOfFile(path);
}
