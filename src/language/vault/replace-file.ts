import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { tried } from '../../core/result.ts';

/** Replaces a file atomically and keeps its mode, owner and symbolic links. By default, only its owner can read a new file. */
export function replaceFile(path: string, content: Uint8Array | string, newMode?: number): void {
  const file = stageFile(path, content, { wipes: false, newMode });
  try {
    file.commit();
  } finally {
    file.discard();
  }
}

/** New content that waits beside its file. */
export interface StagedFile {
  readonly commit: () => void;
  /** Removes the new content, unless it is committed. Must be called in either case. */
  readonly discard: () => void;
}

/**
 * Does the part of `replaceFile` that needs space and permissions. With `wipes`, the commit also overwrites the old
 * content, unless the file has other hard links.
 */
export function stageFile(
  path: string,
  content: Uint8Array | string,
  { wipes, newMode }: { readonly wipes: boolean; readonly newMode?: number | undefined },
): StagedFile {
  const before = statSync(path, { throwIfNoEntry: false });
  // A pipe or a device, such as /dev/null, must stay what it is.
  if (before?.isFile() === false) return { commit: () => writeFileSync(path, content), discard: () => {} };
  const target = before === undefined ? path : realpathSync(path);
  const temporary = join(dirname(target), `.${basename(target)}.${randomBytes(6).toString('hex')}`);
  const old = wipes && before?.nlink === 1 ? openSync(target, 'r+') : undefined;
  const discard = (): void => {
    if (old !== undefined) closeSync(old);
    if (existsSync(temporary)) rmSync(temporary);
  };
  try {
    writeNew(temporary, content, before);
    if (before === undefined && newMode !== undefined) chmodSync(temporary, newMode);
  } catch (error) {
    discard();
    throw error;
  }
  const commit = (): void => {
    renameSync(temporary, target);
    // The file is replaced by now. Only a copy-on-write file system lacks the space for this, and there it wipes nothing.
    if (old !== undefined) tried(() => overwrite(old));
  };
  return { commit, discard };
}

function writeNew(path: string, content: Uint8Array | string, like: Stats | undefined): void {
  const handle = openSync(path, 'wx', 0o600);
  try {
    writeFileSync(handle, content);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
  if (like === undefined) return;
  const { uid, gid } = statSync(path);
  if (uid !== like.uid || gid !== like.gid) chownSync(path, like.uid, like.gid);
  chmodSync(path, like.mode & 0o7777);
}

/** Overwrites a file and deletes it. */
export function wipeFile(path: string): void {
  const handle = openSync(path, 'r+');
  try {
    overwrite(handle);
  } finally {
    closeSync(handle);
  }
  rmSync(path);
}

function overwrite(handle: number): void {
  writeFileSync(handle, randomBytes(fstatSync(handle).size));
  fsyncSync(handle);
}
