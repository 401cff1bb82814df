import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { tried } from '../../core/result.ts';
import { kindOf } from '../../project/inventory/text.ts';
import { projectFile } from '../settings/project-file.ts';

/** Ends the search if the project turns out to be a home folder or the whole disk. */
const mostFolders = 5_000;

/** Returns the texts of all playbooks, roles and templates in the project of an inventory, whether they run or not. */
export function projectTexts(source: string, cwd: string): readonly string[] {
  const own = kindOf(source) === 'folder' ? resolve(source) : dirname(resolve(source));
  const folders = [projectFolder(own, cwd) ?? own];
  const texts: string[] = [];
  for (const folder of folders)
    for (const entry of tried(() => readdirSync(folder, { withFileTypes: true })) ?? []) {
      const path = join(folder, entry.name);
      if (/^(\.|node_modules$)/.test(entry.name)) continue;
      if (entry.isDirectory() && folders.length < mostFolders) folders.push(path);
      else if (entry.isFile() && /\.(ya?ml|j2)$/i.test(path)) texts.push(tried(() => readFileSync(path, 'utf8')) ?? '');
    }
  return texts;
}

function projectFolder(folder: string, cwd: string): string | undefined {
  if (folder === cwd || [projectFile, 'ansible.cfg'].some((name) => existsSync(join(folder, name)))) return folder;
  return dirname(folder) === folder ? undefined : projectFolder(dirname(folder), cwd);
}
