import { quote } from './quote.ts';
import type { Step, StepResult } from './session.ts';

/**
 * A host keeps a mark for each handler that was notified there and may not have run: the file `handler.KEY` with the name
 * of the handler, in the state directory of the session's user (host/transport/shell-text.ts). So a run on another controller
 * learns of a handler that an interrupted run left.
 */

export interface Mark {
  /** Hexadecimal. */
  readonly key: string;
  readonly name: string;
}

export function addMarks(marks: readonly Mark[]): Step {
  const lines = marks.map(
    ({ key, name }) => `printf '%s\\n' ${quote(name.replaceAll(/\s+/g, ' '))} >"$hlb_D/handler.${key}"`,
  );
  return { script: `[ -z "\${hlb_D-}" ] || { ${lines.join('; ')}; } 2>/dev/null`, fatal: false };
}

export function removeMarks(keys: readonly string[]): Step {
  const files = keys.map((key) => `"$hlb_D/handler.${key}"`);
  return { script: `[ -z "\${hlb_D-}" ] || rm -f ${files.join(' ')}`, fatal: false };
}

export const readMarks: Step = {
  script: `[ -z "\${hlb_D-}" ] || for hlb_f in "$hlb_D"/handler.*; do
[ ! -f "$hlb_f" ] || { read -r hlb_x <"$hlb_f"; printf '%s %s\\n' "\${hlb_f##*.}" "$hlb_x"; }; done`,
  fatal: false,
};

export function marksOf(result: StepResult | undefined): readonly Mark[] {
  if (result?.status !== 'done') return [];
  const lines = Buffer.from(result.stdout).toString('utf8').split('\n');
  return lines.flatMap((line) => {
    const [, key, name] = /^([0-9a-f]+) (.*)$/.exec(line) ?? [];
    return key === undefined || name === undefined ? [] : [{ key, name }];
  });
}
