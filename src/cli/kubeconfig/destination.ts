import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { replaceFile } from '../../language/vault/replace-file.ts';
import {
  clusterId,
  type Config,
  type Context,
  contextOfHost,
  emptyConfig,
  entriesOf,
  type Entry,
  parseConfig,
  withContext,
} from './config-text.ts';
import type { KubeconfigOptions } from './options.ts';

/** The file that gets the context. */
export interface Destination {
  readonly path: string;
  /** With --merge: all files that kubectl reads. Otherwise none. */
  readonly merged: readonly string[];
}

/** Returns undefined for stdout. Of several files in KUBECONFIG, the first one that exists wins, as in kubectl. */
export function destinationOf(
  { output, merge }: Pick<KubeconfigOptions, 'output' | 'merge'>,
  { env, home, cwd }: Pick<System, 'env' | 'home' | 'cwd'>,
): Destination | undefined {
  if (merge !== true) return output === undefined ? undefined : { path: resolve(cwd, output), merged: [] };
  const listed = (env['KUBECONFIG'] ?? '').split(delimiter).filter((path) => path !== '');
  const [first = join(home, '.kube', 'config'), ...others] = listed.map((path) => resolve(cwd, path));
  const merged = [first, ...others];
  return { path: merged.find((path) => existsSync(path)) ?? first, merged };
}

/** Returns the first of these names under which the context destroys and hides nothing but its own predecessor. */
export function freeName(
  { path, merged }: Destination,
  names: readonly string[],
  { ca, controlPlanes }: Pick<Context, 'ca' | 'controlPlanes'>,
): Result<string, Diagnostic> {
  const present: (Entry & { readonly file: string })[] = [];
  for (const file of merged.length === 0 ? [path] : merged) {
    const config = readConfig(file);
    if (!config.ok) return config;
    const entries = entriesOf(config.value);
    const holdsMore = entries.some((one) => one.writtenFor === undefined || one.partOf !== entries[0]?.partOf);
    if (merged.length === 0 && holdsMore) {
      const help = 'Name another file, or add a context to this one: set KUBECONFIG to it, and use --merge';
      return err(problem('cli/kubeconfig-file', `"${file}" has entries that --output would destroy`, help));
    }
    if (merged.length > 0) present.push(...entries.map((one) => ({ ...one, file })));
  }
  const obstacles = names.map((name) => {
    const written = new Set([name, ...[...controlPlanes.keys()].map((host) => contextOfHost(name, host))]);
    return present.find((one) => written.has(one.name) && (one.writtenFor !== clusterId(ca) || one.partOf !== name));
  });
  const name = names[obstacles.indexOf(undefined)];
  if (name !== undefined) return ok(name);
  const message = `"${obstacles[0]?.file}" has an entry "${obstacles[0]?.name}" that hlb did not write for this cluster and context`;
  return err(problem('cli/kubeconfig-file', message, 'Choose another name with --context'));
}

/** Saves the context in one step, with mode 0600. Returns why it could not. */
export function saveContext(destination: Destination, context: Context): Diagnostic | undefined {
  const { path, merged } = destination;
  // kubectl creates the same file while it changes a kubeconfig.
  const lock = `${path}.lock`;
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeFileSync(lock, '', { flag: 'wx' });
    try {
      const free = freeName(destination, [context.name], context);
      if (!free.ok) return free.error;
      const before = merged.length === 0 ? ok(emptyConfig()) : readConfig(path);
      if (!before.ok) return before.error;
      if (existsSync(path)) chmodSync(path, 0o600);
      replaceFile(path, withContext(before.value, context));
      return undefined;
    } finally {
      rmSync(lock, { force: true });
    }
  } catch (error) {
    const help = existsSync(lock) ? `If no other program is changing it, remove "${lock}"` : undefined;
    return problem('cli/unwritable-file', `Cannot write "${path}": ${messageOf(error)}`, help);
  }
}

function readConfig(path: string): Result<Config, Diagnostic> {
  const refusal = (why: string): Result<never, Diagnostic> =>
    err(
      problem('cli/kubeconfig-file', `Cannot read "${path}" as a kubeconfig: ${why}`, 'Fix it, or name another file'),
    );
  try {
    if (!existsSync(path)) return ok(emptyConfig());
    if (!statSync(path).isFile()) return refusal('it is not a regular file');
    const config = parseConfig(decodeText(path, readFileSync(path)));
    return config.ok ? config : refusal(config.error);
  } catch (error) {
    return refusal(messageOf(error));
  }
}
