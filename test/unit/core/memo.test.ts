import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { perText } from '../../../src/core/memo.ts';

describe('A result that is computed once for each text of a file', () => {
  it('always belongs to the path and the present text', () => {
    const source = fc.record({ path: fc.constantFrom('a', 'b'), text: fc.constantFrom('', 'old', 'new') });
    fc.assert(
      fc.property(fc.array(source), (sources) => {
        const copyOf = perText((one) => ({ ...one }));
        expect(sources.map(copyOf)).toEqual(sources);
      }),
    );
  });

  it('is the same object while the text stays the same, also after other files', () => {
    const copyOf = perText((one) => ({ ...one }));
    const [first, , again] = ['a', 'b', 'a'].map((path) => copyOf({ path, text: 'same' }));
    expect(again).toBe(first);
  });
});
