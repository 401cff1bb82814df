import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { file } from '../../src/host/ask.ts';
import { keyOf } from '../../src/host/key.ts';
import { isWithin, normalPath } from '../../src/host/path.ts';

const path = fc.array(fc.constantFrom('/', '.', '..', 'a', 'b.c', ''), { maxLength: 8 }).map((parts) => parts.join(''));

describe('the normal form of a path', () => {
  it('has the same parts in the same order, without empty ones and "."', () => {
    fc.assert(
      fc.property(path, (any) => {
        const normal = normalPath(any);
        const parts = any.split('/').filter((part) => part !== '' && part !== '.');
        expect(normal.startsWith('/')).toBe(any.startsWith('/'));
        expect(normal.split('/').filter(Boolean)).toEqual(parts.length === 0 && !any.startsWith('/') ? ['.'] : parts);
      }),
    );
  });

  it('has no slash too many', () => {
    fc.assert(
      fc.property(path, (any) => {
        expect(normalPath(any)).not.toMatch(/\/\/|.\/$/);
      }),
    );
  });
});

describe('a path', () => {
  it('is within another one if its parts begin with the parts of that one', () => {
    const absolute = fc.array(fc.constantFrom('a', 'ab', 'b'), { maxLength: 3 });
    fc.assert(
      fc.property(absolute, absolute, (parts, root) => {
        const begins = root.every((part, index) => part === parts[index]);
        expect(isWithin(`/${parts.join('/')}`, `/${root.join('/')}`)).toBe(begins);
      }),
    );
  });
});

describe('two questions about files', () => {
  const question = fc.record({
    name: fc.constantFrom('/a', '//a', '/b'),
    follow: fc.boolean(),
    exact: fc.boolean(),
    contentLimit: fc.constantFrom(0, 10),
    hashes: fc.shuffledSubarray(['md5', 'sha256'] as const),
  });

  it('have the same key exactly if they ask the same, whatever was asked before', () => {
    fc.assert(
      fc.property(fc.array(question, { maxLength: 30 }), (questions) => {
        const keys = questions.map(({ name, ...options }) => keyOf(file(name, options)));
        const meanings = questions.map(({ name, follow, exact, contentLimit, hashes }) =>
          JSON.stringify([normalPath(name), follow, exact, contentLimit, hashes.toSorted()]),
        );
        expect(keys.map((key) => keys.indexOf(key))).toEqual(meanings.map((meaning) => meanings.indexOf(meaning)));
      }),
    );
  });
});
