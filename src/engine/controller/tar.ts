import { err, messageOf, ok, type Result } from '../../core/result.ts';

interface TarFile {
  readonly name: string;
  readonly mode: number;
  readonly bytes: Uint8Array;
}

/** Reads the regular files of a tar archive into memory, and leaves out links and devices. The library is loaded on demand. */
export async function filesInTar(archive: Uint8Array): Promise<Result<readonly TarFile[], string>> {
  const { Parser } = await import('tar/parse');
  const files: TarFile[] = [];
  const parser = new Parser({
    strict: true,
    onReadEntry: (entry) => {
      const pieces: Buffer[] = [];
      entry.on('data', (piece) => pieces.push(piece));
      entry.on('end', () => {
        if (entry.type === 'File')
          files.push({ name: entry.path, mode: entry.mode ?? 0, bytes: Buffer.concat(pieces) });
      });
    },
  });
  return new Promise((resolve) => {
    parser.on('error', (error) => resolve(err(`it does not contain a tar archive (${messageOf(error)})`)));
    parser.on('end', () => resolve(ok(files)));
    parser.end(Buffer.from(archive.buffer, archive.byteOffset, archive.length));
  });
}
