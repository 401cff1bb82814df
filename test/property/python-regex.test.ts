import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compileRegex, type Regex } from '../../src/language/python/regex.ts';

/** Patterns that mean the same in Python and in JavaScript: those differ where a repeated group matches nothing. */
const atom = fc.constantFrom('a', 'b', 'c', '.', '[ab]', '[^a]', '\\d', '\\w', '\\s', 'x', '1');
const pattern: fc.Arbitrary<string> = fc.letrec<{ node: string }>((tie) => ({
  node: fc.oneof(
    { depthSize: 'small', maxDepth: 4 },
    atom,
    fc.tuple(tie('node'), tie('node')).map(([a, b]) => a + b),
    fc.tuple(tie('node'), tie('node')).map(([a, b]) => `(?:${a}|${b})`),
    fc.tuple(atom, fc.constantFrom('*', '+', '?', '{1,2}', '{2}', '*?', '+?', '??', '{0,2}?')).map(([a, q]) => a + q),
    fc.tuple(atom, tie('node'), fc.constantFrom('?', '{0,2}', '??')).map(([a, b, q]) => `(?:${a}${b})${q}`),
    tie('node').map((a) => `(${a})`),
    tie('node').map((a) => `(?=${a})`),
    tie('node').map((a) => `(?!${a})`),
    fc.constantFrom('^', '\\b', '\\B'),
  ),
})).node;
const subject = fc.string({ unit: fc.constantFrom('a', 'b', 'c', 'x', '1', ' ', '\n', '_'), maxLength: 12 });

function compiled(source: string): Regex {
  const regex = compileRegex(source);
  if (!regex.ok) throw new Error(regex.error.message);
  return regex.value;
}

describe('patterns', () => {
  it('match where JavaScript matches', () => {
    fc.assert(
      fc.property(pattern, subject, (source, text) => {
        const ours = compiled(source).search(text);
        const theirs = new RegExp(source, 'u').exec(text);
        expect(ours && [ours.start, ours.group(0)]).toEqual(theirs ? [theirs.index, theirs[0]] : undefined);
      }),
      { numRuns: 5000 },
    );
  });

  it('match at the beginning and as a whole as their anchors say', () => {
    fc.assert(
      fc.property(pattern, subject, (source, text) => {
        const regex = compiled(source);
        expect(regex.match(text) !== undefined).toBe(new RegExp(`^(?:${source})`, 'u').test(text));
        expect(regex.fullMatch(text) !== undefined).toBe(new RegExp(`^(?:${source})$`, 'u').test(text));
      }),
      { numRuns: 3000 },
    );
  });

  it('are found one after the other, without a gap that holds one', () => {
    fc.assert(
      fc.property(pattern, subject, (source, text) => {
        let end = 0;
        for (const match of compiled(source).findAll(text)) {
          expect(match.start).toBeGreaterThanOrEqual(end);
          ({ end } = match);
        }
        expect(end).toBeLessThanOrEqual(text.length);
      }),
      { numRuns: 1000 },
    );
  });

  it('are read or refused, whatever the text', () => {
    fc.assert(
      fc.property(
        fc.string({
          unit: fc.constantFrom(
            '(',
            ')',
            '[',
            ']',
            '*',
            '+',
            '?',
            '{',
            '}',
            ',',
            '\\',
            '^',
            '$',
            '|',
            'a',
            '1',
            ':',
            '<',
            'P',
            '=',
            '!',
            '-',
            '#',
            'i',
          ),
        }),
        (source) => {
          const regex = compileRegex(source);
          if (!regex.ok) expect(regex.error.at).toBeLessThanOrEqual(source.length);
        },
      ),
      { numRuns: 5000 },
    );
  });
});
