import { Readable } from 'node:stream';
import { err, messageOf, ok, type Result, tried } from '../../core/result.ts';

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

interface Undecrypted {
  readonly reason: string;
  readonly isOtherKey?: true;
}

export const privateKeysIn = (identities: string): readonly string[] =>
  identities.match(/(?<=^[ \t]*)AGE-SECRET-KEY-\S+/gm) ?? [];

/** Decrypts a file with any of the private keys in the text of an identity file. No error quotes that text. */
export async function decrypting(
  file: Readable,
  identities: string,
  take: (piece: Uint8Array) => unknown,
): Promise<Result<undefined, Undecrypted>> {
  const { Decrypter } = await import('age-encryption');
  const decrypter = new Decrypter();
  const keys = privateKeysIn(identities);
  try {
    if (keys.length === 0)
      return err({ reason: 'expected a line that begins with "AGE-SECRET-KEY-" among the keys, found none' });
    if (tried(() => keys.map((key) => decrypter.addIdentity(key))) === undefined)
      return err({ reason: 'a private key is damaged' });
    for await (const piece of await decrypter.decrypt(Readable.toWeb(file))) take(piece);
    return ok(undefined);
  } catch (error) {
    return messageOf(error).includes('no identity matched')
      ? err({ reason: 'it is encrypted to another key', isOtherKey: true })
      : err({ reason: 'it is damaged or cut off, or is no file of age' });
  } finally {
    file.destroy();
  }
}

export async function decrypted(file: Uint8Array, identities: string): Promise<Result<Uint8Array, string>> {
  const pieces: Uint8Array[] = [];
  const read = await decrypting(Readable.from([file], { objectMode: false }), identities, (one) => pieces.push(one));
  return read.ok ? ok(Buffer.concat(pieces)) : err(read.error.reason);
}
