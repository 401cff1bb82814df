import { Readable } from 'node:stream';
import { err, messageOf, ok, type Result } from '../../core/result.ts';

/** Files in the format of https://age-encryption.org/v1. Few runs need the library, so it is loaded on demand. */

/** Returns a step of a pipeline that encrypts to these public keys. Throws if one of them is none. */
export async function encryptingTo(recipients: readonly string[]) {
  const { Encrypter } = await import('age-encryption');
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  return async function* (plain: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    yield* await encrypter.encrypt(Readable.toWeb(Readable.from(plain, { objectMode: false })));
  };
}

/** Decrypts a file with any of the private keys in the text of an identity file. No error quotes that text. */
export async function decrypted(file: Uint8Array, identities: string): Promise<Result<Uint8Array, string>> {
  const { Decrypter } = await import('age-encryption');
  const decrypter = new Decrypter();
  const keys = identities.match(/^AGE-SECRET-KEY-\S+/gm) ?? [];
  if (keys.length === 0) return err('expected a line that begins with "AGE-SECRET-KEY-" among the keys, found none');
  try {
    for (const key of keys) decrypter.addIdentity(key);
  } catch {
    return err('a private key is damaged');
  }
  try {
    return ok(await decrypter.decrypt(file));
  } catch (error) {
    const isForeign = messageOf(error).includes('no identity matched');
    return err(isForeign ? 'it is encrypted to another key' : 'it is damaged or cut off, or is no file of age');
  }
}
