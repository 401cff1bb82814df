import type { CompiledChange } from '../../host/apply.ts';
import type { Step } from '../../host/session.ts';
import type { Call } from './call.ts';

const mebibyte = 1024 * 1024;
/** A variable takes several times its size: the bytes, the text, its lines, and the copies in events. */
const mostRegistered = 128;
const mostShown = 4;

/** The modules whose output is the operator's. The others parse theirs. */
const commands = new Set(['command', 'raw', 'script', 'shell']);

/**
 * Limits the output of a command that the controller keeps. If it is only shown, its middle is left out. A task that
 * registers it fails instead, since later tasks would work with a part.
 */
export function withOutputLimit(
  { decode }: Pick<CompiledChange, 'decode'>,
  { task }: Call,
  step: Step,
): CompiledChange {
  if (!commands.has(task.module.name)) return { step, decode };
  if (task.register === undefined) return { step: { ...step, mostBytes: mostShown * mebibyte }, decode };
  const mostBytes = mostRegistered * mebibyte;
  return {
    step: { ...step, mostBytes },
    decode: (result) => {
      if (result.status !== 'done' || Math.max(result.stdout.length, result.stderr.length) <= mostBytes)
        return decode(result);
      const stderr = `hlb: the command ran, but "register" holds at most ${mostRegistered} MiB of output; write it to a file, and use fetch`;
      return { status: 'failed', code: 1, stdout: '', stderr, durationMs: result.durationMs, reason: 'exit-code' };
    },
  };
}
