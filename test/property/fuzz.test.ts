import { describe, expect, it } from 'vitest';
import { fuzz, kept, readInTime } from '../rig/fuzz/fuzz.ts';
import { targets } from '../rig/fuzz/targets.ts';

/** Tries a few inputs in each run of the tests. `npm run fuzz` tries more. */
const inputs = 30;

describe('Damaged input', () => {
  it.each(Object.entries(targets))('is parsed, or refused with its place: %s', async (_, target) => {
    expect(await fuzz(target, { seed: 20261223, inputs })).toEqual({ inputs });
  });

  it.each(kept())('no longer breaks a rule that it once broke: $name', async ({ target, text }) => {
    await readInTime(target, text);
  });
});
