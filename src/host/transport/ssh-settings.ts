import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import type { Target } from '../session.ts';
import { type FileExists, hasTicket, type SshConfig } from './ssh-config.ts';

/**
 * The settings for reaching a host. The inventory takes precedence over ssh_config, which takes precedence over ssh's
 * defaults.
 */
export interface SshSettings {
  /** The name or address to connect to. It is also looked up in known_hosts, unless there is an alias. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly hostKeyAlias?: string;
  readonly hostKey: HostKeyMode;
  /** New keys are written to the first file. */
  readonly knownHostsFiles: readonly string[];
  readonly hashKnownHosts: boolean;
  readonly identityFiles: readonly string[];
  /** Offers only the keys of `identityFiles`, even from the agent. */
  readonly identitiesOnly: boolean;
  readonly agentSocket?: string;
  /** The jump hosts in order, in ssh's format: `user@host:port`. */
  readonly jumps: readonly string[];
  readonly family?: 4 | 6;
  readonly master?: MasterSettings;
}

/** The master connection that the user's ssh keeps for a host (`ControlMaster`). */
export interface MasterSettings {
  /** Its socket (`ControlPath`). */
  readonly path: string;
  /** Whether it is started if there is none. It then outlives the run (`ControlPersist`). */
  readonly starts: boolean;
  /** Whether ssh notices by itself that the host does not answer any more (`ServerAliveInterval`). */
  readonly isWatched: boolean;
}

export type HostKeyMode = 'strict' | 'accept-new' | 'off';

/** Returns the settings from the inventory and ssh_config, with ssh's defaults for the rest. */
export function settingsOf(target: Target, config: SshConfig | undefined, env: NodeJS.ProcessEnv): SshSettings {
  const home = homedir();
  const get = (key: string): string | undefined => config?.get(key)?.[0];
  const host = get('hostname') ?? target.address;
  const port = Number(get('port') ?? target.port ?? 22);
  const user = get('user') ?? target.user ?? userInfo().username;
  // Looking up the user reads a file, or asks a server.
  const tokens: Readonly<Record<string, () => string>> = {
    '%': () => '%',
    d: () => home,
    h: () => host,
    n: () => target.address,
    p: () => String(port),
    r: () => user,
    u: () => userInfo().username,
  };
  const expand = (path: string): string =>
    withHome(home, path).replace(/%([%a-zA-Z])/g, (all, letter: string) => tokens[letter]?.() ?? all);
  const list = (text: string | undefined): readonly string[] =>
    (text ?? '')
      .split(' ')
      .filter((word) => word !== '' && word !== 'none')
      .map(expand);
  const alias = get('hostkeyalias');
  const agent = agentOf(get('identityagent'), env, expand);
  const jump = get('proxyjump');
  const identities = config?.get('identityfile') ?? (target.privateKeyFile === undefined ? defaultIdentities : []);
  const family = get('addressfamily');
  const master = masterOf(get);
  return {
    host,
    port,
    user,
    ...(alias === undefined ? {} : { hostKeyAlias: alias }),
    hostKey: target.hostKey ?? hostKeyMode(get('stricthostkeychecking')),
    knownHostsFiles:
      target.knownHostsFile !== undefined
        ? [target.knownHostsFile]
        : [
            ...(usualKnownHosts(get('userknownhostsfile'), home) ?? list(get('userknownhostsfile'))),
            ...list(get('globalknownhostsfile') ?? '/etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2'),
          ],
    hashKnownHosts: get('hashknownhosts') === 'yes',
    identityFiles: [
      ...new Set([...(target.privateKeyFile === undefined ? [] : [target.privateKeyFile]), ...identities.map(expand)]),
    ],
    identitiesOnly: get('identitiesonly') === 'yes',
    ...(agent === undefined ? {} : { agentSocket: agent }),
    jumps: jump === undefined || jump === 'none' ? [] : jump.split(','),
    ...(family === 'inet' ? { family: 4 } : family === 'inet6' ? { family: 6 } : {}),
    ...(master === undefined ? {} : { master }),
  };
}

/**
 * Returns the files of a user who has not chosen any. ssh's are in the home directory of /etc/passwd, which `ssh -G` prints
 * without quotes. Those in $HOME come first, since pipelines set another one.
 */
function usualKnownHosts(printed: string | undefined, home: string): readonly string[] | undefined {
  const below = (folder: string) => ['known_hosts', 'known_hosts2'].map((name) => join(folder, '.ssh', name));
  if (printed === undefined) return below(home);
  const ofSsh = below(userInfo().homedir);
  return printed === ofSsh.join(' ') ? [...new Set([...below(home), ...ofSsh])] : undefined;
}

/** `ssh -G` prints the path with its tokens replaced. */
function masterOf(get: (key: string) => string | undefined): MasterSettings | undefined {
  const path = get('controlpath');
  const mode = get('controlmaster') ?? 'no';
  // With `ask`, each session is confirmed at a terminal or a display, which a run on many hosts must not depend on.
  if (path === undefined || path === 'none' || mode.endsWith('ask')) return undefined;
  const isSet = (word: string): boolean => !['no', 'false'].includes(word);
  return {
    path,
    starts: isSet(mode) && isSet(get('controlpersist') ?? 'no'),
    isWatched: Number(get('serveraliveinterval') ?? 0) > 0,
  };
}

/** Used if neither the inventory nor a configuration names a key. */
const defaultIdentities = [
  '~/.ssh/id_rsa',
  '~/.ssh/id_ecdsa',
  '~/.ssh/id_ecdsa_sk',
  '~/.ssh/id_ed25519',
  '~/.ssh/id_ed25519_sk',
];

function hostKeyMode(word: string | undefined): HostKeyMode {
  if (word === 'accept-new') return word;
  return word === 'no' || word === 'off' || word === 'false' ? 'off' : 'strict';
}

function agentOf(
  word: string | undefined,
  env: NodeJS.ProcessEnv,
  expand: (path: string) => string,
): string | undefined {
  if (word === 'none') return undefined;
  const socket =
    word === undefined || word === 'SSH_AUTH_SOCK'
      ? env['SSH_AUTH_SOCK']
      : word.startsWith('$')
        ? env[word.slice(1)]
        : expand(word);
  return socket === '' ? undefined : socket;
}

/** Returns the setting that only the system's ssh supports; undefined if ssh2 can be used. */
export function beyondSsh2(
  settings: SshSettings,
  config: SshConfig | undefined,
  env: NodeJS.ProcessEnv,
  exists: FileExists,
): string | undefined {
  const get = (key: string): string | undefined => config?.get(key)?.[0];
  const set = (key: string): boolean => !['none', 'no', 'false', undefined].includes(get(key));
  for (const [key, name] of openSshOnly) if (set(key)) return name;
  if (set('gssapiauthentication') && hasTicket(env, exists)) return 'GSSAPIAuthentication';
  for (const path of settings.identityFiles) {
    if (exists(`${path}-cert.pub`)) return `a certificate beside ${path}`;
    if (path.endsWith('_sk') && exists(path)) return `the FIDO key ${path}`;
  }
  return undefined;
}

const openSshOnly: readonly (readonly [string, string])[] = [
  ['proxycommand', 'ProxyCommand'],
  ['certificatefile', 'CertificateFile'],
  ['pkcs11provider', 'PKCS11Provider'],
  ['hostbasedauthentication', 'HostbasedAuthentication'],
  ['knownhostscommand', 'KnownHostsCommand'],
  ['revokedhostkeys', 'RevokedHostKeys'],
  ['verifyhostkeydns', 'VerifyHostKeyDNS'],
  ['bindaddress', 'BindAddress'],
  ['bindinterface', 'BindInterface'],
];
