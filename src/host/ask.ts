import type { Condition } from './condition.ts';
import type {
  AttemptQuery,
  CommandQuery,
  ContainersQuery,
  DirectoryQuery,
  FileQuery,
  GlobQuery,
  GroupQuery,
  HaproxyQuery,
  HashName,
  HostnameQuery,
  HttpQuery,
  IdentityQuery,
  KernelModuleQuery,
  MountsQuery,
  PackageQuery,
  PortQuery,
  Question,
  SwapQuery,
  SysctlQuery,
  SystemPart,
  SystemQuery,
  UnitQuery,
  UserQuery,
  WaitQuery,
} from './observation.ts';

/** Asks about one path. By default returns only its attributes and does not follow symlinks. */
export function file(
  path: string,
  options: {
    readonly follow?: boolean;
    readonly hashes?: readonly HashName[];
    readonly contentLimit?: number;
    /** Also asks for attributes that cannot be predicted: times, inode, links (see `FileQuery.exact`). */
    readonly exact?: boolean;
  } = {},
): FileQuery {
  return {
    kind: 'file',
    path,
    follow: options.follow ?? false,
    hashes: options.hashes ?? [],
    contentLimit: options.contentLimit ?? 0,
    ...(options.exact === true ? { exact: true } : {}),
  };
}

/** Asks for everything below a directory; `depth` limits the levels. */
export function directory(path: string, options: Partial<Omit<DirectoryQuery, 'kind' | 'path'>> = {}): DirectoryQuery {
  return {
    kind: 'directory',
    path,
    hashes: options.hashes ?? [],
    ...(options.depth === undefined ? {} : { depth: options.depth }),
  };
}

export function glob(pattern: string): GlobQuery {
  return { kind: 'glob', pattern };
}

/** Asks about a systemd unit. A name without a suffix is a service. */
export function unit(name: string, options: { readonly scope?: 'system' | 'user' | 'global' } = {}): UnitQuery {
  const scope = options.scope ?? 'system';
  return {
    kind: 'unit',
    name: /\.(service|socket|target|timer|mount|automount|swap|path|slice|scope|device)$/.test(name)
      ? name
      : `${name}.service`,
    ...(scope === 'system' ? {} : { scope }),
  };
}

/** Asks about a package. `candidate: true` asks the index even if the package is installed (`state: latest`). */
export function pkg(
  name: string,
  manager: PackageQuery['manager'],
  options: { readonly candidate?: boolean } = {},
): PackageQuery {
  return { kind: 'package', name, manager, ...(options.candidate === true ? { candidate: true } : {}) };
}

export function user(name: string): UserQuery {
  return { kind: 'user', name };
}

export function group(name: string): GroupQuery {
  return { kind: 'group', name };
}

/** Asks for the mounts. With `at`, also resolves the symlinks of that path. */
export function mounts(at?: string): MountsQuery {
  return { kind: 'mounts', ...(at === undefined ? {} : { at }) };
}

export function swap(): SwapQuery {
  return { kind: 'swap' };
}

export function sysctl(name: string): SysctlQuery {
  return { kind: 'sysctl', name };
}

export function kernelModule(name: string): KernelModuleQuery {
  return { kind: 'kernel-module', name };
}

export function hostname(): HostnameQuery {
  return { kind: 'hostname' };
}

export function port(number: number): PortQuery {
  return { kind: 'port', port: number };
}

/** Sends a GET request that verifies TLS and follows redirects. The default time limit is 30 s. */
export function http(url: string, options: Partial<Omit<HttpQuery, 'kind' | 'url'>> = {}): HttpQuery {
  return {
    kind: 'http',
    url,
    method: 'GET',
    headers: {},
    timeoutMs: 30_000,
    verifyTls: true,
    followRedirects: true,
    ...options,
  };
}

/** Waits for a condition. Checks once a second for at most 300 s by default. */
export function wait(until: Condition, options: Partial<Omit<WaitQuery, 'kind' | 'until'>> = {}): WaitQuery {
  return {
    kind: 'wait',
    until,
    timeoutMs: options.timeoutMs ?? 300_000,
    delayMs: options.delayMs ?? 0,
    intervalMs: options.intervalMs ?? 1_000,
  };
}

export function containers(pod?: string): ContainersQuery {
  return { kind: 'containers', ...(pod === undefined ? {} : { pod }) };
}

export function haproxy(socket: string, commands: readonly string[]): HaproxyQuery {
  return { kind: 'haproxy', socket, commands };
}

/**
 * Runs a command that only reads; by default for at most 60 s. Describe in `answers` the documented results of the
 * program: any other result fails the task. By default only exit code 0 is an answer. `about` names the resource that
 * the answer depends on.
 */
export function command(
  argv: readonly string[],
  options: Partial<Omit<CommandQuery, 'kind' | 'argv'>> = {},
): CommandQuery {
  const { env = {}, timeoutMs = 60_000, ...rest } = options;
  return { kind: 'command', argv, env, timeoutMs, ...rest };
}

/**
 * A pattern for `says` that matches empty output: grep and git, for example, exit with 1 for "no" and print nothing.
 */
export const silence = String.raw`(?<![\s\S])(?![\s\S]*\S)`;

/**
 * Asks a question whose missing answer the module handles itself. The fact is `{ answered: true, fact }` or `{
 * answered: false, reason }`.
 */
export function attempt<const Q extends Question>(of: Q): AttemptQuery<Q> {
  return { kind: 'attempt', of };
}

export function system(parts: readonly SystemPart[] = ['hardware', 'network']): SystemQuery {
  return { kind: 'system', parts };
}

export function identity(): IdentityQuery {
  return { kind: 'identity' };
}
