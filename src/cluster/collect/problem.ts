import { z } from 'zod';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { collectCodes } from './codes.ts';

export const problem = (code: keyof typeof collectCodes, message: string, help: string): Diagnostic => ({
  code,
  severity: 'error',
  message,
  help,
});

/** Returns an error that ends the collection. `diagnosticIn` reads it. */
export const failure = (message: string, help: string): Error => new Error(message, { cause: { help } });

const Failure = z.object({ message: z.string(), cause: z.object({ help: z.string() }) });
const FileError = z.object({ message: z.string(), syscall: z.string() });

/** Returns undefined for an exception that is a bug. */
export function diagnosticIn(error: unknown): Diagnostic | undefined {
  const own = Failure.safeParse(error).data;
  if (own !== undefined) return problem('collect/failed', own.message, own.cause.help);
  const message = FileError.safeParse(error).data?.message;
  if (message === undefined) return undefined;
  return problem('collect/failed', message, 'Check the permissions and the free space of the folder and of $TMPDIR');
}
