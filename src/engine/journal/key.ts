import { createCipheriv, createDecipheriv, createHmac, hkdfSync } from 'node:crypto';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { createCache } from '../../core/memo.ts';
import type { Json } from '../../core/value.ts';
import type { JournalKey } from './journal.ts';

const algorithm = 'aes-256-gcm';
const counterBytes = 12;
const tagBytes = 16;

const mostDigests = 10_000;

/** A longer result is compressed, because it is copied several times on its way to the disk. */
const mostUncompressed = 1024 * 1024;
/** The first byte of gzip, with which no JSON begins. */
const gzipMark = 0x1f;

function packed(value: Json): Buffer {
  const text = JSON.stringify(value);
  return text.length > mostUncompressed ? gzipSync(text, { level: constants.Z_BEST_SPEED }) : Buffer.from(text);
}

function unpacked(bytes: Buffer): string {
  return (bytes[0] === gzipMark ? gunzipSync(bytes) : bytes).toString('utf8');
}

/**
 * Derives the keys of a run's journal from the user's secret of 32 bytes. Each run has its own encryption key, so a
 * counter is sufficient as a nonce.
 */
export function createJournalKey(secret: Uint8Array, runId: string): JournalKey {
  const derive = (purpose: string): Buffer => Buffer.from(hkdfSync('sha256', secret, '', purpose, 32));
  const digestKey = derive('digest');
  const sealKey = derive(`seal ${runId}`);
  let count = 0;
  /** Each call has several records with the same digest, and hosts often have the same arguments. */
  const digests = createCache<string>(mostDigests);
  return {
    digest: (text) => digests(text, () => createHmac('sha256', digestKey).update(text).digest('hex').slice(0, 24)),
    seal: (value) => {
      count += 1;
      const nonce = Buffer.alloc(counterBytes);
      nonce.writeUInt32BE(count, counterBytes - 4);
      const cipher = createCipheriv(algorithm, sealKey, nonce);
      const sealed = [cipher.update(packed(value)), cipher.final()];
      return Buffer.concat([nonce, cipher.getAuthTag(), ...sealed]).toString('base64');
    },
    open: (sealed) => {
      const bytes = Buffer.from(sealed, 'base64');
      try {
        const decipher = createDecipheriv(algorithm, sealKey, bytes.subarray(0, counterBytes));
        decipher.setAuthTag(bytes.subarray(counterBytes, counterBytes + tagBytes));
        const text = Buffer.concat([decipher.update(bytes.subarray(counterBytes + tagBytes)), decipher.final()]);
        const value: Json = JSON.parse(unpacked(text));
        return value;
      } catch {
        return undefined;
      }
    },
  };
}
