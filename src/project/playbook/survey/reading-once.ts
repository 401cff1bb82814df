import { normalize } from 'node:path';
import { perKey, perText } from '../../../core/memo.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import type { LoadOptions } from '../loading.ts';

/**
 * Returns options that cache files, parsed YAML and compiled template files, so that a role used by fifty playbooks is
 * read and parsed once. Compiled templates are cached by YAML node.
 */
export function readingOnce(options: LoadOptions): LoadOptions {
  return {
    ...options,
    readFile: once((path) => options.readFile(path)),
    exists: once((path) => options.exists(path)),
    list: once((path) => options.list(path)),
    templateFiles: new Map(),
    // The generated playbook that wraps a single role has a different text under the same path each time.
    parse: perText(parseYaml),
  };
}

function once<T>(read: (path: string) => T): (path: string) => T {
  const known = perKey(read);
  return (path) => known(normalize(path));
}
