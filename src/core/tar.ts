import { gzipSync } from 'node:zlib';
import { Header } from 'tar/header';
import { Pax } from 'tar/pax';

/** Returns a .tar.gz of files that only their owner can read. Without `mtime`, the same files give the same bytes. */
export function tarGz(
  files: readonly { readonly relative: string; readonly bytes: Uint8Array }[],
  mtime = new Date(0),
): Buffer {
  const blocks = files.flatMap(({ relative: path, bytes }) => {
    const block = Buffer.alloc(512);
    const needsPax = new Header({ path, type: 'File', mode: 0o600, size: bytes.length, mtime }).encode(block);
    return [...(needsPax ? [new Pax({ path }).encode()] : []), block, bytes, Buffer.alloc(-bytes.length & 511)];
  });
  return gzipSync(Buffer.concat([...blocks, Buffer.alloc(1024)]));
}
