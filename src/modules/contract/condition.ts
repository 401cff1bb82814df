import { isList, type Value } from '../../core/value.ts';

/**
 * Returns the error for a condition that is not a boolean, and how to write it. hlb accepts only booleans, as
 * ansible-core 2.19 does: otherwise the string "false", which `-e name=false` produces, would count as true.
 */
export function notBoolean(condition: string, value: Value): { readonly message: string; readonly help: string } {
  const written = condition.trim();
  const term = /^[\w.]+$/.test(written) ? written : `(${written})`;
  const [found, help] = describe(value, term);
  return { message: `Expected the condition "${written}" to be true or false, found ${found}`, help };
}

function describe(value: Value, term: string): readonly [found: string, help: string] {
  if (value === null) return ['nothing (null)', `Write ${term} is not none`];
  if (typeof value === 'number' || typeof value === 'bigint') return ['a number', `Write ${term} != 0`];
  if (typeof value !== 'string') {
    return [isList(value) ? 'a list' : 'a mapping', `Write ${term} | length > 0`];
  }
  const isFlag = /^(true|false|yes|no|on|off|y|n|t|f|1|0)$/i.test(value);
  if (isFlag) return ['a text', `Write ${term} | bool; what -e name=value gives is a text`];
  return ['a text', `Write ${term} | length > 0 to ask whether there is any`];
}
