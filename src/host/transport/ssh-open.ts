import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { Target } from '../session.ts';
import { keysBeyondSsh2 } from './agent-keys.ts';
import { fail, type SshConnectFailure } from './failures.ts';
import { createHostKeys, type HostKeyCheck } from './host-keys.ts';
import { parseJump } from './jump.ts';
import type { Prompt, TransportOptions } from './options.ts';
import { createPatience } from './patience.ts';
import type { OpensshOptions } from './openssh-link.ts';
import type { Link } from './pipe.ts';
import { createGate, withRetries } from './retry.ts';
import { createAuth } from './ssh-auth.ts';
import { createSshConfigReader } from './ssh-config.ts';
import type { SshConnectOptions } from './ssh-connect.ts';
import { createSshKeys } from './ssh-keys.ts';
import { beyondSsh2, type SshSettings, settingsOf } from './ssh-settings.ts';

/** sshd randomly drops logins while ten or more are pending (MaxStartups 10:30:100). */
const loginsAtOnce = 8;
/**
 * The maximum number of logins to all hosts at once. Each takes about 10 ms of the controller, so with more of them no host
 * would get an answer in time; and the hosts of a lab share the cores with it.
 */
const loginsInAll = 8 * availableParallelism();
const defaultAttempts = 12;
const defaultKeepaliveMs = 10_000;
/** A longer chain of jump hosts is assumed to be circular. */
const longestChain = 8;

/** A host with its connection settings and its known keys. */
interface Route {
  readonly target: Target;
  readonly settings: SshSettings;
  readonly check: HostKeyCheck;
  /** The setting that only the system's ssh supports; undefined if ssh2 can be used. */
  readonly beyond: string | undefined;
  readonly via: Route | undefined;
}

export type OpenLink = (target: Target, signal: AbortSignal) => Promise<Result<Link, Failure>>;

/**
 * Opens links with ssh2, or with the system's ssh if requested or required by the configuration. Use one opener for a
 * whole run.
 */
export function createSshOpener(options: TransportOptions): OpenLink {
  const { clock, random } = options;
  const prompt = options.prompt === undefined ? undefined : oneAtATime(options.prompt);
  const env = options.env ?? process.env;
  const hostKeys = createHostKeys();
  const keys = createSshKeys(prompt);
  const gate = createGate(loginsAtOnce);
  const inAll = createGate(loginsInAll);
  const keepaliveMs = options.keepaliveMs ?? defaultKeepaliveMs * (options.timeoutFactor ?? 1);
  const jumps = new Map<string, SharedLink>();
  const masters = new Map<string, UsedMaster>();
  const files = new Map<string, boolean>();

  const exists = (path: string): boolean => {
    const known = files.get(path) ?? existsSync(path);
    files.set(path, known);
    return known;
  };

  const reader = createSshConfigReader(env, options.onWarning, exists);

  const routeTo = async (target: Target, depth: number): Promise<Result<Route, Failure>> => {
    if (depth > longestChain) return fail('unreachable', `The ProxyJump of "${target.name}" leads in a circle`);
    // ssh would refuse the port too, but without naming the variable that sets it.
    if (!isPort(target.port ?? 22)) return badPort(target);
    const config = await reader.read(target);
    if (!config.ok)
      return fail('unreachable', `Cannot read the ssh configuration for "${target.name}": ${config.error}`);
    const settings = settingsOf(target, config.value, env);
    if (!isPort(settings.port)) return badPort(target);
    const check = hostKeys.checkFor(target.name, settings);
    if (!check.ok) return check;
    const own =
      beyondSsh2(settings, config.value, env, exists) ?? (check.value.byAuthority ? '@cert-authority' : undefined);
    const last = settings.jumps.at(-1);
    if (last === undefined) return ok({ target, settings, check: check.value, beyond: own, via: undefined });
    const via = await hopOf(target, last, settings.jumps.slice(0, -1), depth);
    if (!via.ok) return via;
    return ok({ target, settings, check: check.value, beyond: own ?? via.value.beyond, via: via.value });
  };

  /**
   * Returns the route to the last jump host before a target. It leads through the earlier jump hosts. If there are
   * none, the jump host's own configuration applies.
   */
  const hopOf = async (
    target: Target,
    text: string,
    before: readonly string[],
    depth: number,
  ): Promise<Result<Route, Failure>> => {
    const jump = parseJump(text);
    if (jump === undefined) return fail('unreachable', `Cannot read the ProxyJump "${text}" of "${target.name}"`);
    return routeTo(
      {
        name: jump.host,
        connection: 'ssh',
        address: jump.host,
        connectTimeoutMs: target.connectTimeoutMs,
        ...(jump.port === undefined ? {} : { port: jump.port }),
        ...(jump.user === undefined ? {} : { user: jump.user }),
        ...(target.hostKey === undefined ? {} : { hostKey: target.hostKey }),
        ...(target.knownHostsFile === undefined ? {} : { knownHostsFile: target.knownHostsFile }),
        ...(target.privateKeyFile === undefined ? {} : { privateKeyFile: target.privateKeyFile }),
        ...(target.passphrase === undefined ? {} : { passphrase: target.passphrase }),
        sshArgs: [...configFileOf(target.sshArgs ?? []), ...(before.length === 0 ? [] : ['-J', before.join(',')])],
      },
      depth + 1,
    );
  };

  const dial = async (route: Route, signal: AbortSignal): Promise<Result<Link, SshConnectFailure>> => {
    const { target, settings, check } = route;
    const { connectSsh } = await import('./ssh-connect.ts');
    const patience = createPatience(clock, target.connectTimeoutMs);
    const auth = createAuth({ target, settings, keys, prompt, patience });
    const turn: SshConnectOptions['turn'] = (logIn) => inAll('', logIn);
    const own = { target, settings, check, auth, patience, clock, keepaliveMs, signal, turn };
    if (route.via === undefined) return connectSsh(own);
    const jump = await share(route.via, signal);
    if (!jump.ok) return jump;
    const through = await jump.value.link.forward({ host: settings.host, port: settings.port });
    if (!through.ok) {
      jump.value.leave();
      return through;
    }
    const link = await connectSsh({ ...own, through: through.value });
    if (!link.ok) jump.value.leave();
    return link.ok ? ok(leaving(link.value, jump.value.leave)) : link;
  };

  /** Logs in to a host. Limits the number of simultaneous logins, and tries again if that may succeed. */
  const retrying = <T>(
    { settings: { host, port } }: Route,
    signal: AbortSignal,
    logIn: () => Promise<Result<T, SshConnectFailure>>,
  ): Promise<Result<T, Failure>> =>
    withRetries(
      () => gate(`${host}:${port}`, logIn),
      (error) => error.again === true,
      { clock, random, signal, attempts: options.connectAttempts ?? defaultAttempts },
    );

  const bySsh2 = (route: Route, signal: AbortSignal): Promise<Result<Link, Failure>> =>
    retrying(route, signal, () => dial(route, signal));

  /** Shares one connection to a jump host between all targets behind it. It is closed with the last of them. */
  const share = async (
    route: Route,
    signal: AbortSignal,
  ): Promise<Result<{ readonly link: Link; readonly leave: () => void }, Failure>> => {
    const key = routeKey(route);
    const known = jumps.get(key);
    const found = known === undefined ? undefined : await known.link;
    const shared =
      known !== undefined && found?.ok === true && found.value.lost() === undefined
        ? known
        : { users: 0, link: bySsh2(route, signal) };
    if (shared !== known) jumps.set(key, shared);
    shared.users += 1;
    const link = await shared.link;
    const leave = (): void => {
      shared.users -= 1;
      if (shared.users > 0) return;
      if (jumps.get(key) === shared) jumps.delete(key);
      if (link.ok) void link.value.close();
    };
    if (link.ok) return ok({ link: link.value, leave });
    leave();
    return link;
  };

  const bySystemSsh = <T>(
    route: Route,
    signal: AbortSignal,
    open: (options: OpensshOptions) => Promise<Result<T, SshConnectFailure>>,
  ): Promise<Result<T, Failure>> => {
    const { target, settings } = route;
    return retrying(route, signal, () => inAll('', () => open({ target, settings, clock, keepaliveMs, env, signal })));
  };

  const overOpenssh = async (route: Route, signal: AbortSignal): Promise<Result<Link, Failure>> => {
    const { openOpensshLink } = await import('./openssh-link.ts');
    return bySystemSsh(route, signal, openOpensshLink);
  };

  /**
   * Opens a link over the master connection of the user's ssh; undefined if hlb must connect by itself. It also does so
   * after such a link was lost or closed.
   */
  const overMaster = async (route: Route, signal: AbortSignal): Promise<Result<Link | undefined, Failure>> => {
    const { master } = route.settings;
    if (master === undefined) return ok(undefined);
    const key = routeKey(route);
    const used = masters.get(master.path) ?? { key, last: undefined };
    masters.set(master.path, used);
    // If several hosts have the same ControlPath, the tasks of one would run on another.
    if (used.key !== key || used.last?.lost() !== undefined) return ok(undefined);
    const { openSharedLink } = await import('./shared-master.ts');
    const link = await bySystemSsh(route, signal, (own) => openSharedLink(own, master));
    if (link.ok) used.last = link.value;
    return link;
  };

  return async (target, signal) => {
    const route = await routeTo(target, 0);
    if (!route.ok) return route;
    const shared = await overMaster(route.value, signal);
    if (!shared.ok) return shared;
    if (shared.value !== undefined) return ok(shared.value);
    if (target.connection === 'openssh' || route.value.beyond !== undefined) return overOpenssh(route.value, signal);
    const link = await bySsh2(route.value, signal);
    const socket = route.value.settings.agentSocket;
    if (link.ok || link.error.reason !== 'auth-failed' || socket === undefined) return link;
    // Certificates and token keys that only the agent holds do not appear in any configuration.
    const beyond = await keysBeyondSsh2(socket);
    return beyond.length === 0 ? link : overOpenssh(route.value, signal);
  };
}

function badPort({ name }: Target): ReturnType<typeof fail> {
  return fail('unreachable', `The port of "${name}" is not a number from 1 to 65535`, {
    help: 'Check ansible_port, and Port in the ssh configuration',
  });
}

function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65535;
}

/** Queues the questions, because a terminal can show only one at a time. */
function oneAtATime(prompt: Prompt): Prompt {
  let last: Promise<unknown> = Promise.resolve();
  return async (question) => {
    const mine = last.then(() => prompt(question));
    last = mine.catch(() => undefined);
    return mine;
  };
}

/** Returns the option `-F file`, which also applies to the jump hosts, as in ssh. */
function configFileOf(args: readonly string[]): readonly string[] {
  const at = args.findIndex((arg) => arg.startsWith('-F'));
  const [flag, value] = args.slice(at, at + 2);
  if (at === -1 || flag === undefined) return [];
  return flag === '-F' ? [flag, ...(value === undefined ? [] : [value])] : [flag];
}

interface SharedLink {
  users: number;
  readonly link: Promise<Result<Link, Failure>>;
}

/** A master connection that hosts of this run may use. */
interface UsedMaster {
  /** The `routeKey` of the first host with its ControlPath. */
  readonly key: string;
  last: Link | undefined;
}

function routeKey(route: Route): string {
  const { host, port, user } = route.settings;
  return `${route.via === undefined ? '' : `${routeKey(route.via)},`}${user}@${host}:${port}`;
}

/** Returns a link that also releases the jump host when it is closed. */
function leaving(link: Link, leave: () => void): Link {
  return {
    ...link,
    close: async () => {
      await link.close();
      leave();
    },
  };
}
