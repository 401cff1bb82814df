import { dirname, normalize } from 'node:path';
import { readingText } from '../../core/text-file.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import { type Files, folderOf, resolvePath } from '../../core/project-files.ts';
import { scalarText } from './read/values.ts';

/**
 * Returns the folders of the playbooks and of all playbooks they import by a literal name. Each can contain group_vars/
 * and host_vars/.
 */
export function playbookFolders(paths: readonly string[], { readFile }: Pick<Files, 'readFile'>): readonly string[] {
  const seen = new Set<string>();
  const visit = (path: string): void => {
    const known = normalize(path);
    if (seen.has(known)) return;
    seen.add(known);
    // A file that is not UTF-8 is reported when the playbook is loaded.
    const read = readingText(() => readFile(path));
    const text = read.ok ? read.value : undefined;
    if (text?.includes('import_playbook') !== true) return;
    const { root } = parseYaml({ path, text });
    for (const play of root?.kind === 'sequence' ? root.items : []) {
      const found =
        play.kind === 'mapping'
          ? play.entries.find(({ key }) => /^(ansible\.(builtin|legacy)\.)?import_playbook$/.test(scalarText(key)))
          : undefined;
      if (found?.value.kind === 'scalar') visit(resolvePath(folderOf(path), scalarText(found.value)));
    }
  };
  paths.forEach(visit);
  return [...new Set([...paths.map(dirname), ...[...seen].map(dirname)])];
}
