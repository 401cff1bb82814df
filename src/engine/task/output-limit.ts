import { limitInMebibytes, limits, limitText } from '../../core/limits.ts';
import type { CompiledChange } from '../../host/apply.ts';
import type { Step } from '../../host/session.ts';
import type { Call } from './call.ts';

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
  if (task.register === undefined) return { step: { ...step, mostBytes: limits.shownBytes }, decode };
  return {
    step: { ...step, mostBytes: limits.registeredBytes },
    decode: (result) => {
      const limit =
        result.status === 'done' ? (limitPassedBy(result.stdout) ?? limitPassedBy(result.stderr)) : undefined;
      if (result.status !== 'done' || limit === undefined) return decode(result);
      const stderr = `hlb: the command ran, but "register" holds at most ${limit} of output; write it to a file, and use fetch`;
      return { status: 'failed', code: 1, stdout: '', stderr, durationMs: result.durationMs, reason: 'exit-code' };
    },
  };
}

/** Returns the limit that an output is past, as the message names it. Each line of a variable takes memory of its own. */
function limitPassedBy(output: Uint8Array): string | undefined {
  if (output.length > limits.registeredBytes) return limitInMebibytes('registeredBytes');
  if (output.length <= limits.registeredLines) return undefined;
  let lines = 0;
  for (let at = 0; at < output.length; at++) if (output[at] === lineFeed) lines += 1;
  return lines > limits.registeredLines ? `${limitText('registeredLines')} lines` : undefined;
}

const lineFeed = 0x0a;
