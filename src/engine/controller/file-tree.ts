import { lstat, readdir, readlink, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { Mapping, Value } from '../../core/value.ts';
import { originReader } from './origin.ts';

/** Lists what lies below the first of the paths that is a folder, with the fields of Ansible's lookup `filetree`. */
export async function fileTree(paths: readonly string[]): Promise<readonly Mapping[]> {
  for (const path of paths) {
    const info = await stat(path).catch(() => undefined);
    if (info?.isDirectory() === true) return entriesBelow(resolve(path), '', originReader());
  }
  return [];
}

/** The folders of a level come before its files, and both before the next level. Links are not followed. */
async function entriesBelow(
  root: string,
  folder: string,
  originOf: ReturnType<typeof originReader>,
): Promise<readonly Mapping[]> {
  const folders: string[] = [];
  const ofFolders: Mapping[] = [];
  const ofOthers: Mapping[] = [];
  for (const name of (await readdir(join(root, folder)).catch((): string[] => [])).sort()) {
    const path = join(folder, name);
    const full = join(root, path);
    const info = await lstat(full).catch(() => undefined);
    if (info === undefined || !(info.isDirectory() || info.isFile() || info.isSymbolicLink())) continue;
    const { owner, group } = originOf(info);
    const fields: Readonly<Record<string, Value>> = {
      root,
      path,
      state: info.isDirectory() ? 'directory' : info.isFile() ? 'file' : 'link',
      ...(info.isDirectory() ? {} : { src: info.isFile() ? full : await readlink(full) }),
      uid: BigInt(info.uid),
      gid: BigInt(info.gid),
      owner,
      group,
      mode: `0${(info.mode & 0o7777).toString(8).padStart(3, '0')}`,
      size: BigInt(info.size),
      mtime: info.mtimeMs / 1000,
      ctime: info.ctimeMs / 1000,
    };
    (info.isDirectory() ? ofFolders : ofOthers).push(new Map(Object.entries(fields)));
    if (info.isDirectory()) folders.push(path);
  }
  const deeper = await Promise.all(folders.map((one) => entriesBelow(root, one, originOf)));
  return [...ofFolders, ...ofOthers, ...deeper.flat()];
}
