import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus, loadavg, totalmem } from 'node:os';
import { join } from 'node:path';

/** The resources that a process used, without its child processes. */
export interface Usage {
  readonly cpuMs: number;
  readonly memoryMiB: number;
  readonly wallMs: number;
}

/** The environment without NODE_EXTRA_CA_CERTS: reading these certificates can take Node longer than a short run of hlb. */
export const plainEnv: NodeJS.ProcessEnv = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/** Runs Node with these arguments and returns its usage. `dir` is a folder for temporary files. */
export async function measured(
  args: readonly string[],
  dir: string,
  { env, allowed = [0] }: Pick<RunOptions, 'env' | 'allowed'> = {},
): Promise<Usage> {
  const file = join(dir, 'usage.json');
  const began = performance.now();
  await run([process.execPath, '--require', join(process.cwd(), 'bench/usage.cjs'), ...args], {
    env: { ...plainEnv, ...env, HLB_USAGE: file },
    allowed,
  });
  const wallMs = performance.now() - began;
  const used: NodeJS.ResourceUsage = JSON.parse(readFileSync(file, 'utf8'));
  return { cpuMs: (used.userCPUTime + used.systemCPUTime) / 1000, memoryMiB: used.maxRSS / 1024, wallMs };
}

/** Measures several times and returns the median of each figure. */
export async function medians(rounds: number, measure: () => Promise<Usage>): Promise<Usage> {
  const usages: Usage[] = [];
  for (let round = 0; round < rounds; round += 1) usages.push(await measure());
  const medianOf = (figure: keyof Usage): number => median(usages.map((usage) => usage[figure]));
  return { cpuMs: medianOf('cpuMs'), memoryMiB: medianOf('memoryMiB'), wallMs: medianOf('wallMs') };
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

interface RunOptions {
  readonly input?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** The exit codes that count as success. Default: 0. */
  readonly allowed?: readonly number[];
}

/** Runs a program and returns its output. Throws an error with its messages if it fails. */
export function run(
  argv: readonly string[],
  { input, env = plainEnv, allowed = [0] }: RunOptions = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    const [program = '', ...args] = argv;
    const child = spawn(program, args, { env, stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'] });
    let [stdout, stderr] = ['', ''];
    child.stdout?.on('data', (bytes: Buffer) => {
      stdout += bytes.toString('utf8');
    });
    child.stderr?.on('data', (bytes: Buffer) => {
      stderr += bytes.toString('utf8');
    });
    child.on('error', reject);
    child.on('close', (code) =>
      code !== null && allowed.includes(code)
        ? resolve(stdout)
        : reject(new Error(`${program} ended with ${code}: ${stderr}${stdout.slice(-2000)}`)),
    );
    child.stdin?.end(input);
  });
}

const load = loadavg()[0] ?? 0;

/** Describes this machine, with its load when the measurement began. */
export function machine(): string {
  const cores = `${cpus().length} cores (${cpus()[0]?.model ?? 'unknown'})`;
  return `Measured on ${new Date().toISOString().slice(0, 10)} with Node ${process.versions.node} on ${cores} with ${Math.round(totalmem() / 2 ** 30)} GiB of memory.
The load average of the machine was ${load.toFixed(0)} when the measurement began.`;
}
