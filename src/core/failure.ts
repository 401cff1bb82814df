import { z } from 'zod';
import type { Location } from './source.ts';

const text = z.string();
/** Without the explicit type, the published declarations lose the comments of the fields. */
export const fields = <Shape extends z.ZodRawShape>(shape: Shape): z.ZodReadonly<z.ZodObject<Shape>> =>
  z.object(shape).readonly();

/** A line or column. The limit keeps a damaged log from filling the memory. */
const position = z.int().min(1).max(1_000_000);

/** Restores a location. Of its source, only the line is known, and only if the event log has it. */
export const place = z
  .object({
    path: text,
    line: position,
    column: position,
    endLine: position,
    endColumn: position,
    text: text.default(''),
  })
  .transform(({ path, line, column, endLine, endColumn, text }): Location => {
    const source = { path, text: `${'\n'.repeat(line - 1)}${text.padEnd(column - 1)}` };
    const start = line - 1 + column - 1;
    return { source, start, end: endLine === line ? start + endColumn - column : source.text.length };
  });

const FailureReason = z.enum([
  'unreachable',
  'auth-failed',
  'host-key-mismatch',
  'connection-lost',
  'command-failed',
  'timeout',
  'until-not-met',
  'module-refused',
  'template-failed',
  /** The expression needs the result of a task that check mode did not run. */
  'not-known',
  'assertion-failed',
  'stale',
  'verify-failed',
  'guard-refused',
  /** Another run has the host. */
  'locked',
  'aborted',
  'internal-error',
]);
export type FailureReason = z.output<typeof FailureReason>;

/** An error during the run, with its place in the playbook and the output of the host. */
export const Failure = fields({
  reason: FailureReason,
  /** One sentence with the expected and the actual state. */
  message: text,
  retry: z.enum(['transient', 'permanent']),
  at: place.exactOptional(),
  /** The redacted command. */
  command: text.exactOptional(),
  exitCode: z.number().exactOptional(),
  /** The meaning of the exit code, such as `command not found`. */
  exitMeaning: text.exactOptional(),
  /** The last 20 lines of stderr, redacted. */
  stderr: text.exactOptional(),
  /** The next step for the user. */
  help: text.exactOptional(),
});
export type Failure = z.output<typeof Failure>;
