import { createHash } from 'node:crypto';
import type { Content } from './change.ts';
import type { FileFact, HashName } from './observation.ts';
import { bytesOf } from '../core/bytes.ts';

/** Returns bytes or a string as the content of a file. Bytes of a host that `textOf` could not read are kept. */
export function contentOf(data: string | Uint8Array): Content {
  const bytes = typeof data === 'string' ? bytesOf(data) : data;
  return { kind: 'bytes', bytes, sha256: hashOf('sha256', bytes) };
}

/** Returns the hash in lower-case hex. */
export function hashOf(name: HashName, data: string | Uint8Array): string {
  return createHash(name)
    .update(typeof data === 'string' ? bytesOf(data) : data)
    .digest('hex');
}

/** Returns the size in bytes. */
export function sizeOf(content: Content): number {
  return content.kind === 'bytes' ? content.bytes.length : content.size;
}

/** Returns the text of a file whose content was asked for; undefined if the host has no such file. */
export const fileText = (fact: FileFact | undefined): string | undefined =>
  fact?.exists === true && fact.content !== undefined ? new TextDecoder().decode(fact.content) : undefined;
