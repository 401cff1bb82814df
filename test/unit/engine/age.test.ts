import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { describe, expect, it, onTestFinished } from 'vitest';
import { decrypted, encryptingTo } from '../../../src/engine/controller/age.ts';

const [first, second, other] = [
  await generateX25519Identity(),
  await generateX25519Identity(),
  await generateX25519Identity(),
];
const recipients = await Promise.all([first, second].map(identityToRecipient));
/** age encrypts pieces of 64 KiB. */
const pieces = [randomBytes(100_000), randomBytes(1), randomBytes(50_000)];
const plain = Buffer.concat(pieces);
const file = await buffer((await encryptingTo(recipients))(Readable.from(pieces)));

async function opens(bytes: Uint8Array, keys: string): Promise<boolean | string> {
  const found = await decrypted(bytes, keys);
  return found.ok ? plain.equals(found.value) : found.error;
}

describe('a file encrypted with age', () => {
  it('opens with the key of any recipient, among comments and other keys', async () => {
    expect(await opens(file, first)).toBe(true);
    expect(await opens(file, `# created: today\r\n${other}\r\n${second}\r\n`)).toBe(true);
  });

  it('is refused with another key, and with a key file that has none or a damaged one', async () => {
    expect(await opens(file, other)).toBe('it is encrypted to another key');
    expect(await opens(file, recipients.join('\n'))).toContain('found none');
    expect(await opens(file, first.slice(0, -1))).toBe('a private key is damaged');
  });

  it('is refused if a byte has changed, or if it ends early, even between two pieces', async () => {
    const changed = file.map((byte, at) => (at === 70_000 ? byte ^ 1 : byte));
    const lastPiece = (plain.length % 65_536) + 16;
    for (const bytes of [changed, file.subarray(0, -1), file.subarray(0, -lastPiece), plain, new Uint8Array()])
      expect(await opens(bytes, first)).toContain('damaged or cut off');
  });

  it('is the same for the program age', async ({ skip }) => {
    skip(spawnSync('age', ['--version']).status !== 0, 'age is not installed');
    const folder = mkdtempSync(join(tmpdir(), 'hlb-age-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'key'), first);
    expect(plain.equals(execFileSync('age', ['-d', '-i', join(folder, 'key')], { input: file }))).toBe(true);
    expect(await opens(execFileSync('age', ['-r', recipients[0] ?? ''], { input: plain }), first)).toBe(true);
  });
});
