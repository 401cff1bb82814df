import type { Problem } from '../facts.ts';
import type { PlainFact, Question } from '../observation.ts';
import type { Step, StepResult } from '../session.ts';

export type Answer =
  | { readonly observation: Question; readonly fact: PlainFact }
  | { readonly observation: Question; readonly problem: Problem }
  /** The host lacks the tool, so the controller asks over a forwarded channel (`observeThrough`). */
  | { readonly observation: Question; readonly forward: true };

/** The step for some questions of one kind, and the decoder of its result. */
export interface Part {
  readonly step: Step;
  decode(result: StepResult | undefined): readonly Answer[];
}

export type Finished = Extract<StepResult, { status: 'done' }>;

/**
 * Safety limits, so that a hanging file system or name service does not block the run. Reading and hashing large files
 * takes longer.
 */
const hangMs = { quick: 120_000, reading: 3_600_000 } as const;

/**
 * Builds a step whose failure does not skip later steps. Pass `timeoutMs` for programs that are known to wait, such as
 * for a server: only that program is then killed on time-out, at the cost of an extra process.
 */
export function asking(script: string, limit: { readonly timeoutMs: number } | keyof typeof hangMs = 'quick'): Step {
  const limits = typeof limit === 'string' ? { hangMs: hangMs[limit] } : limit;
  return { script, fatal: false, allowed: 'any', ...limits };
}

/** Builds a part that answers one question. */
export function single(observation: Question, step: Step, read: (done: Finished) => Answer): Part {
  return together([observation], step, (done) => [read(done)]);
}

/** Builds a part that answers several questions. */
export function together(
  observations: readonly Question[],
  step: Step,
  read: (done: Finished) => readonly Answer[],
): Part {
  return {
    step,
    decode: (result) =>
      result?.status === 'done'
        ? read(result)
        : observations.map((observation) => ({ observation, problem: unfinished(result) })),
  };
}

/** Builds the part for these questions, unless there are none. */
export const ifAny = <Q>(queries: readonly Q[], build: (queries: readonly Q[]) => Part): readonly Part[] =>
  queries.length === 0 ? [] : [build(queries)];

/** Returns the problem of a step that did not run to its end. */
function unfinished(result: StepResult | undefined): Problem {
  if (result?.status === 'timed-out')
    return {
      message: 'The host did not answer in time',
      help: 'Look for a file system, a name service or a program that hangs there',
      stderr: utf8(result.stderr),
    };
  return { message: 'The question was not asked, because a step before it failed' };
}

export function utf8(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('utf8');
}

/** Returns the last line of a tool's output, for a message. */
export function lastLine(bytes: Uint8Array): string {
  return utf8(bytes).trimEnd().split('\n').at(-1)?.trim() ?? '';
}

/** Returns the problem of a question whose tool failed. The message ends with the tool's last error line. */
export function failed(observation: Question, message: string, done: Finished, help?: string): Answer {
  const complaint = lastLine(done.stderr);
  return {
    observation,
    problem: {
      message: complaint === '' ? message : `${message}: ${complaint}`,
      code: done.code,
      stderr: utf8(done.stderr),
      ...(help === undefined ? {} : { help }),
    },
  };
}
