import { compileRegex, type PatternProblem, type Regex } from '../../python/regex.ts';
import { asFlag, asText } from './coerce.ts';
import { fail } from './failure.ts';
import type { Runtime, Val } from './value.ts';

/** Compiles an argument that is a pattern. All patterns of one evaluation share its limit on steps. */
export function patternOf(
  given: Val | undefined,
  rt: Runtime,
  flags: { readonly ignoreCase?: Val | undefined; readonly multiline?: Val | undefined } = {},
): Regex {
  const pattern = asText(given, 'The pattern');
  const regex = compileRegex(pattern, {
    ignoreCase: asFlag(flags.ignoreCase ?? false),
    multiline: asFlag(flags.multiline ?? false),
    budget: rt.searching,
    flagsFirst: true,
  });
  return regex.ok ? regex.value : fail('value', ...explained(pattern, regex.error));
}

/** Returns the message and the help for an invalid pattern. */
export function explained(pattern: string, { message, at }: PatternProblem): readonly [string, string] {
  return [`"${pattern}" is not a regular expression: ${message}`, `Look at character ${at + 1} of the pattern`];
}
