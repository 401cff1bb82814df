import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Writable } from 'node:stream';
import { prioritize } from '../../src/lab/cgroups.ts';
import { packageRoot } from '../../src/lab/files.ts';
import { problem } from '../../src/lab/problem.ts';

type Program = 'steady-program' | 'cluster-program';

/** A running client program. It finishes when its stdin ends, which also happens when this process dies. */
export interface Child {
  readonly stdin: Writable;
  readonly closed: Promise<void>;
  readonly kill: () => void;
}

/**
 * Starts a client program in the network of the process `pid`, and passes on each line of JSON that it prints. It runs
 * with this machine's Node, because hosts have none, and with a high priority, so that it measures the cluster and not
 * the load of the machine.
 */
export function startProgram(
  program: Program,
  pid: number,
  args: readonly string[],
  onLine: (line: unknown) => void,
): Child {
  const words = ['--target', String(pid), '--net', process.execPath, pathOf(program), ...args];
  const child = spawn('nsenter', words, { stdio: ['pipe', 'pipe', 'inherit'] });
  prioritize(child.pid);
  // A program that has ended cannot be written to. The caller notices that its last line is missing.
  child.stdin.on('error', () => undefined);
  createInterface({ input: child.stdout }).on('line', (line) => onLine(JSON.parse(line)));
  const closed = new Promise<void>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', () => resolve());
  });
  return { stdin: child.stdin, closed, kill: () => void child.kill() };
}

export function endedEarly(host: string): Error {
  return problem('lab/command-failed', `Expected the clients on "${host}" to run until stopped, but they ended before`);
}

/** Returns the path of a program that bundle.mjs has built. */
function pathOf(program: Program): string {
  const path = join(packageRoot(), 'dist/clients', `${program}.js`);
  if (!existsSync(path))
    throw problem('lab/not-built', 'Expected the compiled clients of the lab', 'Run "npm run build" first');
  return path;
}
