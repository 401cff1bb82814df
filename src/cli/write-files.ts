import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Diagnostic } from '../core/diagnostic.ts';
import { tried } from '../core/result.ts';
import { replaceFile } from '../language/vault/replace-file.ts';
import { problem } from './problem.ts';
import { reasonOf } from './unexpected.ts';

export interface NewFile {
  readonly path: string;
  readonly content: string | Uint8Array;
  readonly mode?: number;
}

export const unwritable = (path: string, error: unknown, help?: string): Diagnostic =>
  problem('cli/unwritable-file', `Cannot write "${path}": ${reasonOf(error)}`, help);

/**
 * Writes files into a folder. After a failure it removes the files and folders that it has created, since they would
 * block the next attempt. Files that exist already are replaced last, each in one step.
 */
export function writeNewFiles(folder: string, files: readonly NewFile[]): Diagnostic | undefined {
  const all = files.map((file) => ({
    ...file,
    path: join(folder, file.path),
    isNew: !existsSync(join(folder, file.path)),
  }));
  const created: string[] = [];
  for (const { path, content, mode, isNew } of all.toSorted((a, b) => Number(b.isNew) - Number(a.isNew))) {
    try {
      if (isNew) {
        const parent = mkdirSync(dirname(path), { recursive: true });
        if (parent !== undefined) created.push(parent);
        // Creating the file is a step of its own, so that one that another program has made is never removed.
        writeFileSync(path, '', { flag: 'wx', mode });
        created.push(path);
        writeFileSync(path, content);
      } else replaceFile(path, content);
    } catch (error) {
      for (const one of created) tried(() => rmSync(one, { recursive: true, force: true }));
      return unwritable(
        path,
        error,
        'No new file was kept. Fix this or choose another folder, and run the command again',
      );
    }
  }
  return undefined;
}
