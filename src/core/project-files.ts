import { dirname, join, normalize } from 'node:path';

/**
 * Synchronous access to the controller's files. Paths are as the user wrote them, relative to the working directory.
 */
export interface Files {
  /** The folder that `~` stands for. */
  readonly home?: string;
  /** Returns the text of a file, or `undefined` if it does not exist. Throws `NotUtf8`. */
  readonly readFile: (path: string) => string | undefined;
  /**
   * Reads a file that is only copied, so that the values of a vault need not be hidden. A binary file has no text.
   * `readFile` serves without it.
   */
  readonly readUnshown?: Files['readFile'];
  /** Returns true for an existing file or folder. */
  readonly exists: (path: string) => boolean;
  /** Returns the names in a folder, or an empty list if it does not exist. */
  readonly list: (path: string) => readonly string[];
}

/** Resolves `path` relative to the folder `from`. */
export function resolvePath(from: string, path: string): string {
  return path.startsWith('/') ? normalize(path) : join(from, path);
}

/** Returns the folder of a file, or `.` for a bare name. */
export function folderOf(path: string): string {
  return dirname(path);
}

/** Returns the first candidate that exists. */
export function firstThatExists(files: Files, candidates: readonly string[]): string | undefined {
  return candidates.find((path) => files.exists(path));
}
