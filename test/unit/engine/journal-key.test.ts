import { expect, it } from 'vitest';
import { createJournalKey } from '../../../src/engine/journal/key.ts';

it('compresses a long result before it seals it, and opens it again', () => {
  const key = createJournalKey(Buffer.alloc(32, 7), 'r1');
  const result = { stdout: 'ä line\n'.repeat(500_000) };
  const sealed = key.seal(result);
  expect(sealed.length).toBeLessThan(100_000);
  expect(key.open(sealed)).toEqual(result);
});
