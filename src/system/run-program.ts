import { execFile, spawnSync } from 'node:child_process';

export interface ProgramResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** In bytes. A string cannot be much longer. */
const longestOutput = 500 * 1024 * 1024;

/** Runs a program on this machine without a shell. Rejects if the program cannot be started. */
export function runProgram(
  path: string,
  args: readonly string[],
  options: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv; readonly signal?: AbortSignal } = {},
): Promise<ProgramResult> {
  return new Promise((resolve, reject) => {
    execFile(path, args, { ...options, maxBuffer: longestOutput, encoding: 'utf8' }, (error, stdout, stderr) => {
      if (error === null) resolve({ code: 0, stdout, stderr });
      else if (error.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER')
        resolve({ code: 128, stdout: '', stderr: `It printed more than ${longestOutput} bytes` });
      else if (typeof error.code === 'number') resolve({ code: error.code, stdout, stderr });
      else if (error.signal !== undefined && error.signal !== null) resolve({ code: 128, stdout, stderr });
      else reject(error);
    });
  });
}

/** Runs a program and waits for it, for callers that cannot be asynchronous. A program that cannot start has the code 127. */
export function runProgramNow(
  path: string,
  args: readonly string[],
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): ProgramResult {
  const limits = { maxBuffer: longestOutput, timeout: 300_000 };
  const { error, status, stdout, stderr } = spawnSync(path, args, { ...options, ...limits, encoding: 'utf8' });
  return error === undefined
    ? { code: status ?? 128, stdout, stderr }
    : { code: 127, stdout: '', stderr: error.message };
}
