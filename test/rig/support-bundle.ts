import { readFileSync } from 'node:fs';
import { filesInTar } from '../../src/engine/controller/tar.ts';

/** Returns the texts in an archive of `hlb support-bundle`, by their paths below its one folder. */
export async function filesInBundle(path: string): Promise<ReadonlyMap<string, string>> {
  const files = await filesInTar(readFileSync(path));
  if (!files.ok) throw new Error(files.error);
  return new Map(
    files.value.map(({ name, bytes }) => [name.replace(/^hlb-support-\w+\//, ''), Buffer.from(bytes).toString()]),
  );
}
