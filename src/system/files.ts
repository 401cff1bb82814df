import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { decodeText } from '../core/text-file.ts';
import type { Files } from '../core/project-files.ts';

/** Reads files of the controller for the layers that load playbooks. A folder has no text. */
export const localFiles: Files = {
  readFile: (path) => (isFile(path) ? decodeText(path, readFileSync(path)) : undefined),
  exists: existsSync,
  list: (path) => (existsSync(path) && !isFile(path) ? readdirSync(path).sort() : []),
};

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
