import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { withoutLogin } from '../../core/address.ts';
import { lastLines } from '../../core/last-lines.ts';
import { curlOption } from '../../host/curl.ts';
import { runProgram } from '../../system/run-program.ts';
import { failure } from './problem.ts';
import type { Folder } from './folder.ts';

/** What the steps of a collection use of this machine. */
export interface Tools {
  readonly folder: Folder;
  readonly env: NodeJS.ProcessEnv;
  readonly signal: AbortSignal;
  /** Of this machine, such as amd64. */
  readonly architecture: string;
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** A directory that is removed at the end. */
  readonly scratch: string;
  readonly say: (line: string) => void;
}

export interface Call {
  readonly argv: readonly [string, ...string[]];
  /** The first part of the error, such as "Cannot copy the image X". */
  readonly failed: string;
  readonly help: string;
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** Runs a program and returns its output. Throws a `failure` that quotes its last lines. */
export async function must({ env, signal, scratch }: Tools, call: Call): Promise<string> {
  const [program, ...args] = call.argv;
  const options = { cwd: call.cwd ?? scratch, env: { ...env, LC_ALL: 'C.UTF-8', ...call.env }, signal };
  const { code, stdout, stderr } = await runProgram(program, args, options);
  if (code === 0) return stdout;
  const said = lastLines(`${stdout}\n${stderr}`, 8) ?? 'it printed nothing';
  throw failure(withoutLogin(`${call.failed}. ${program} ended with ${code}:\n${said}`), call.help);
}

export const newDirectory = ({ scratch }: Tools): string => mkdtempSync(join(scratch, 'step-'));

export const isInstalled = (program: string, env: NodeJS.ProcessEnv): boolean =>
  (env['PATH'] ?? '').split(delimiter).some((directory) => existsSync(join(directory, program)));

/** curl uses the proxy and the certificate authorities of this machine. */
export async function download(tools: Tools, url: string, to: string): Promise<void> {
  const limits = ['--retry', '3', '--connect-timeout', '30', '--speed-limit', '1', '--speed-time', '120'];
  // The URL may have a password, and every user can read the arguments of a process.
  const config = join(newDirectory(tools), 'curlrc');
  writeFileSync(config, `${curlOption('url', url)}\n`);
  await must(tools, {
    argv: ['curl', '--fail', '--silent', '--show-error', '--location', ...limits, '--output', to, '--config', config],
    failed: `Cannot download ${url}`,
    help: 'This machine needs the internet. Behind a proxy, set https_proxy in the environment',
  });
}
