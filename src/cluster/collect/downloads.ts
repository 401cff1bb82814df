import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NeededFile } from '../offline/contents.ts';
import { downloadInFolder, downloadName } from '../model/offline-paths.ts';
import { withoutLogin } from '../../core/address.ts';
import { sha256Of } from './folder.ts';
import { failure } from './problem.ts';
import { download, newDirectory, type Tools } from './tools.ts';

/** Reads a file's checksum from a list in the format of sha256sum. */
async function publishedChecksum(tools: Tools, list: string, name: string): Promise<string> {
  const file = join(newDirectory(tools), 'checksums');
  await download(tools, list, file);
  const lines = [...readFileSync(file, 'utf8').matchAll(/^([\da-f]{64}) [ *]?(?:\.\/)?(\S+)\s*$/gim)];
  const found = lines.find((line) => line[2] === name)?.[1];
  if (found !== undefined) return found.toLowerCase();
  throw failure(`Expected the checksum of ${name} in ${withoutLogin(list)}, but it is not there`, 'Check the version');
}

/** Saves a file unless the folder has it, and returns its path. `fetch` gets what is no URL, such as a chart of a repository. */
export async function collectDownload(
  tools: Tools,
  { source, sha256, checksums }: NeededFile,
  fetch = (to: string): Promise<void> => download(tools, source, to),
): Promise<string> {
  const { folder } = tools;
  const { downloads } = folder.contents();
  // The folder is carried to other machines, so it holds no password.
  const recorded = withoutLogin(source);
  const known = downloads.find((one) => one.source === recorded);
  if (
    known !== undefined &&
    (sha256 ?? known.file.sha256) === known.file.sha256 &&
    (await folder.isIntact([known.file]))
  )
    return join(folder.path, known.file.path);
  const name = downloadName(source);
  tools.say(`file ${name}`);
  const expected = sha256 ?? (checksums === undefined ? undefined : await publishedChecksum(tools, checksums, name));
  const path = downloadInFolder(recorded);
  await folder.withPartial(async (directory) => {
    const file = join(directory, name);
    await fetch(file);
    const found = await sha256Of(file);
    if (expected !== undefined && found !== expected)
      throw failure(
        `Expected the SHA-256 ${expected} for ${recorded}, found ${found}`,
        'Check the checksum in the inventory, and that no proxy changes the file',
      );
    folder.move(file, path);
  });
  folder.record({
    downloads: [...downloads.filter((one) => one !== known), { source: recorded, file: await folder.stored(path) }],
  });
  return join(folder.path, path);
}
