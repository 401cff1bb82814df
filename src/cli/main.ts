import { CommanderError } from 'commander';
import { exitCodes } from '../core/exit-codes.ts';
import { createProgram } from './program.ts';
import { createSystem, type ImportFile } from '../system/system.ts';
import { bugText, unexpected } from './unexpected.ts';

/** Runs the command line and ends the process with its exit code. */
export async function main(process: NodeJS.Process, importFile: ImportFile): Promise<void> {
  const system = createSystem(process, importFile);
  let isLost = false;
  const onLost = outputIsLost(process);
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error) => {
      isLost = true;
      onLost(error);
    });
  }
  // If the event loop becomes empty while a promise is pending, Node exits silently with code 0. Report this as a bug.
  process.once('beforeExit', () => {
    system.err.write(bugText('Nothing is left to wait for, and the work is not done'));
    process.exitCode = exitCodes.internal;
  });
  let code: number = exitCodes.ok;
  try {
    const end = (ended: number): void => {
      code = ended;
    };
    await createProgram(system, end, process.argv[2]).parseAsync(process.argv);
  } catch (error) {
    if (error instanceof CommanderError) {
      // Commander also throws after help and version, with exit code 0. All its other errors are bad input.
      code = error.exitCode === 0 ? exitCodes.ok : exitCodes.badInput;
    } else {
      const end = unexpected(error, exitCodes.badInput);
      system.err.write(end.text);
      code = end.code;
    }
  }
  // A stream that has failed may never report that a later text is written.
  if (isLost) process.exit(code);
  // Sockets of lost connections may still be open, so exit explicitly after all output is written.
  process.stdout.write('', () => process.stderr.write('', () => process.exit(code)));
}

/**
 * Handles output that nobody gets any more: of a closed pipe, as in `hlb … | head`, of a closed terminal, or on a full
 * disk. Ends a run by SIGTERM, so that it cleans up on the hosts. Other commands exit immediately.
 */
function outputIsLost(process: NodeJS.Process): (error: NodeJS.ErrnoException) => void {
  let isKnown = false;
  return (error) => {
    const isRun = process.listenerCount('SIGTERM') > 0;
    if (!isRun && error.code === 'EPIPE') process.exit(exitCodes.ok);
    if (!isRun) throw error;
    // A terminal that closes sends SIGHUP as well. A second signal would stop the commands on the hosts.
    if (isKnown || error.code === 'EIO') return;
    isKnown = true;
    process.kill(process.pid, 'SIGTERM');
  };
}
