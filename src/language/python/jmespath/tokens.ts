import type { Value } from '../../../core/value.ts';
import { fail } from '../error.ts';
import { loadJson } from '../json-load.ts';

/** A token of a JMESPath expression. `value` is that of names, numbers and literals. */
export interface Token {
  readonly type: string;
  readonly value: Value;
  readonly at: number;
}

/** The operators, longest first. `[?` begins a filter, and `[]` flattens. */
const operators = ['[?', '[]', '||', '&&', '==', '!=', '<=', '>=', ...'|&!<>.*@,:()[]{}'.split('')];

/**
 * Splits a JMESPath expression.
 * https://jmespath.org/specification.html#grammar
 */
export function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  const pattern =
    /\s+|(?<name>[A-Za-z_]\w*)|(?<number>-?\d+)|"(?<quoted>(?:[^"\\]|\\.)*)"|'(?<raw>(?:[^'\\]|\\.)*)'|`(?<json>(?:[^`\\]|\\.)*)`/suy;
  for (let at = 0; at < text.length; ) {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (found === null) {
      const operator = operators.find((one) => text.startsWith(one, at));
      if (operator === undefined)
        fail('value', `JMESPath: "${text.charAt(at)}" has no meaning at ${at + 1} of "${text}"`);
      tokens.push({ type: operator, value: null, at });
      at += operator.length;
      continue;
    }
    const { name, number, quoted, raw, json } = found.groups ?? {};
    if (name !== undefined) tokens.push({ type: 'name', value: name, at });
    else if (number !== undefined) tokens.push({ type: 'number', value: BigInt(number), at });
    else if (quoted !== undefined) tokens.push({ type: 'quoted', value: loadJson(`"${quoted}"`), at });
    else if (raw !== undefined) tokens.push({ type: 'literal', value: raw.replaceAll("\\'", "'"), at });
    else if (json !== undefined) tokens.push({ type: 'literal', value: literal(json.replaceAll('\\`', '`')), at });
    at = pattern.lastIndex;
  }
  return [...tokens, { type: 'end', value: null, at: text.length }];
}

/** Text in backticks that is no JSON is a string. */
function literal(text: string): Value {
  const trimmed = text.trimStart();
  return /^([[{"\d-]|true\b|false\b|null\b)/.test(trimmed) ? loadJson(trimmed) : trimmed;
}
