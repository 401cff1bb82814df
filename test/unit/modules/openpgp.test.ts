import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { armored, publicKeysIn } from '../../../src/modules/lib/openpgp.ts';

/** gpg made these keys, and printed the fingerprints and dates below. */
const text = (name: string): string => readFileSync(join(import.meta.dirname, 'keys', `${name}.asc`), 'utf8');
const read = (data: string | Uint8Array) => publicKeysIn(Buffer.from(data));
const [extended, other] = ['D55A2B59DC76DB97B26EC2F7AC561751D3954614', '04996F72B42FBE743BB064EB5097CD6FC9CD103B'];
const bytes = (name: string): Buffer => read(text(name))?.bytes ?? Buffer.of();

describe('OpenPGP keys', () => {
  it.each([
    ['until-2023', extended, Date.UTC(2023, 7, 25) / 1000],
    ['until-2026', extended, Date.UTC(2026, 11, 29) / 1000],
    ['rsa-without-end', other, Number.POSITIVE_INFINITY],
  ])('have the fingerprint, the expiry and the armor that gpg gives them: %s', (name, fingerprint, expires) => {
    for (const form of [text(name), text(name).replace('\n', '\nVersion: 1\n').replaceAll('\n', '\r\n'), bytes(name)]) {
      const keys = read(form);
      expect(keys).toMatchObject({ fingerprints: [fingerprint], expires });
      expect(keys && armored(keys)).toBe(text(name));
    }
  });

  it('are all found, so that none is trusted because it follows the expected one', () => {
    const together = Buffer.concat([bytes('until-2026'), bytes('rsa-without-end')]);
    for (const form of [text('until-2026') + text('rsa-without-end'), together])
      expect(read(form)?.fingerprints).toEqual([extended, other]);
  });

  it('are not found in a page of a proxy, in a cut file, or beside a secret key', () => {
    const secret = Buffer.concat([bytes('until-2026'), Buffer.of(0x94, 1, 4)]);
    for (const data of ['', '<html>Log in</html>', bytes('until-2026').subarray(0, -1), secret])
      expect(read(data)).toBeUndefined();
  });
});
