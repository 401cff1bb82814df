import { isUtf8 } from 'node:buffer';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bytesOf, textOf } from '../../src/core/bytes.ts';
import { createOutput } from '../../src/host/transport/output.ts';

const text = fc.string({ unit: 'binary' });

describe('bytes that are no UTF-8', () => {
  it('come back from their text', () => {
    const edges = fc.constantFrom(0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0, 0xc2, 0xe0, 0xed, 0xf0, 0xf4, 0xf5);
    const bytes = fc.array(fc.oneof(edges, fc.nat(255))).map((all) => Buffer.from(all));
    fc.assert(
      fc.property(
        bytes,
        (one) => one.equals(bytesOf(textOf(one))) && isUtf8(one) !== /\p{Surrogate}/u.test(textOf(one)),
      ),
      { numRuns: 5000 },
    );
  });

  it('leave the characters around them as they are', () => {
    fc.assert(
      fc.property(text, text, (before, after) => {
        const bytes = Buffer.concat([Buffer.from(before), Buffer.of(0xff), Buffer.from(after)]);
        expect(textOf(bytes)).toBe(`${before}\udcff${after}`);
        expect(bytes.equals(bytesOf(textOf(bytes)))).toBe(true);
      }),
    );
  });
});

describe('the output of a step', () => {
  it('keeps both of its ends, however it is split', () => {
    fc.assert(
      fc.property(fc.array(fc.string()), fc.integer({ min: 1, max: 20 }), (pieces, half) => {
        const output = createOutput(2 * half);
        for (const piece of pieces) output.push(Buffer.from(piece));
        const whole = pieces.join('');
        const left = whole.length - 2 * half;
        const cut = `${whole.slice(0, half)}\n[${left} bytes are left out]\n${whole.slice(-half)}`;
        expect(output.bytes().toString()).toBe(left > 0 ? cut : whole);
      }),
    );
  });
});
