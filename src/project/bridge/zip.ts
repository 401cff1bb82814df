import { crc32, deflateRawSync } from 'node:zlib';

/**
 * Packs files with ASCII names into a zip archive, from which Python can import. The same files give the same bytes.
 * https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT, section 4.3
 */
export function zip(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const contents: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const [path, bytes] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const name = Buffer.from(path);
    const packed = deflateRawSync(bytes);
    // Version 2.0, no flags, deflate, 1980-01-01 00:00.
    const header = [
      ...[20, 0, 8, 0, 33].map(short),
      ...[crc32(bytes), packed.length, bytes.length].map(long),
      ...[name.length, 0].map(short),
    ];
    const content = Buffer.concat([long(0x04034b50), ...header, name, packed]);
    directory.push(Buffer.concat([long(0x02014b50), short(20), ...header, Buffer.alloc(10), long(offset), name]));
    contents.push(content);
    offset += content.length;
  }
  const listed = Buffer.concat(directory);
  const end = [long(0x06054b50), long(0), short(files.size), short(files.size), long(listed.length), long(offset)];
  return Buffer.concat([...contents, listed, ...end, short(0)]);
}

const short = (value: number): Buffer => Buffer.of(value & 0xff, value >>> 8);
const long = (value: number): Buffer => Buffer.concat([short(value & 0xffff), short(value >>> 16)]);
