import { extname } from 'node:path';
import type { Diagnostic } from './diagnostic.ts';

/** Returns the extension with its dot, in lower case: Windows and macOS make no difference between .yml and .YML. */
export const extensionOf = (path: string): string => extname(path).toLowerCase();

/** Returns a path with its extension in lower case. */
export const withLowerExtension = (path: string): string =>
  path.slice(0, path.length - extname(path).length) + extensionOf(path);

/** Recognizes a name such as all.yml.txt. Notepad adds the .txt, and Windows hides it. */
export const hasAddedTxt = (path: string): boolean => /\.(ya?ml|json|ini|cfg)\.txt$/i.test(path);

/** Returns the warning about a file that hlb would read under the name `meant`, by default that without .txt. */
export function misnamed(path: string, meant = path.slice(0, -'.txt'.length)): Diagnostic {
  return {
    code: 'cli/misnamed-file',
    severity: 'warning',
    message: `"${path}" is ignored because of its name`,
    help: `If hlb is to read it: mv ${path} ${meant}`,
  };
}
