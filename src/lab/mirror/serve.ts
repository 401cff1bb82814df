import { createReadStream, statSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { unescape } from 'node:querystring';
import { pipeline } from 'node:stream/promises';
import type { ServedFiles } from './settings.ts';

/** Returns a handler that answers with these files, and with 404 for any other URL. */
export const serveFiles =
  (files: ServedFiles): RequestListener =>
  (request, response) => {
    // apt encodes the colons of a path, and asks for "./InRelease" in some flat repositories.
    const path = unescape((request.url ?? '').replace(/\?.*/, '')).replaceAll('/./', '/');
    const name = `${request.headers.host?.replace(/:\d+$/, '')}${path}`;
    const file = Object.hasOwn(files, name) ? files[name] : undefined;
    const size = file === undefined ? undefined : statSync(file.path, { throwIfNoEntry: false })?.size;
    if (file === undefined || size === undefined) {
      response.writeHead(404, { 'content-length': 0 }).end();
      return;
    }
    response.writeHead(200, { ...file.headers, 'content-length': size });
    if (request.method === 'HEAD') response.end();
    // The only error is that the client has gone.
    else pipeline(createReadStream(file.path), response).catch(() => undefined);
  };

/**
 * Returns the answer to a DNS query: `address` for one of `names`, and "no such name" for any other. Returns `undefined` for
 * a message without a question. See https://www.rfc-editor.org/rfc/rfc1035#section-4.1
 */
export function dnsAnswer(query: Buffer, names: readonly string[], address: string): Buffer | undefined {
  const labels: string[] = [];
  let at = 12;
  for (let length = query[at]; length !== undefined && length > 0; length = query[at]) {
    labels.push(query.toString('latin1', at + 1, at + 1 + length));
    at += length + 1;
  }
  if (at + 5 > query.length) return undefined;
  const known = names.includes(labels.join('.').toLowerCase());
  const asksForIpv4 = query.readUInt16BE(at + 1) === 1;
  // A pointer to the name of the question, type A, class IN, 60 s to live, and four bytes.
  const record =
    known && asksForIpv4 ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, ...address.split('.').map(Number)] : [];
  const header = [0x81, known ? 0x80 : 0x83, 0, 1, 0, record.length > 0 ? 1 : 0, 0, 0, 0, 0];
  return Buffer.concat([query.subarray(0, 2), Buffer.from(header), query.subarray(12, at + 5), Buffer.from(record)]);
}
