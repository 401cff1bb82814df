import { basename } from 'node:path';
import { closestFile } from '../../../core/suggest.ts';
import { folderOf, resolvePath } from '../../../core/project-files.ts';
import type { LoadOptions } from '../loading.ts';

const mostNames = 5;

/** Returns the next step for an operator who named a playbook that is not there. */
export function whereIsPlaybook(path: string, { list, exists, commonPlaybooks }: LoadOptions): string {
  const name = basename(path);
  const folder = folderOf(path);
  const playbooksIn = (place: string): readonly string[] => list(place).filter((one) => /\.ya?ml$/.test(one));
  const meant = (found: string): string => `Did you mean "${found}"?`;
  const [inside] = playbooksIn(path);
  if (inside !== undefined) return `It is a folder: name a playbook in it, such as "${resolvePath(path, inside)}"`;
  if (!exists(folder)) return `There is no folder "${folder}"`;
  const here = playbooksIn(folder);
  const near = closestFile(name, here);
  if (near !== undefined) return meant(resolvePath(folder, near));
  const below = list(folder).find((one) => playbooksIn(resolvePath(folder, one)).includes(name));
  if (below !== undefined) return meant(resolvePath(folder, `${below}/${name}`));
  const common = closestFile(name, commonPlaybooks?.() ?? []);
  if (common !== undefined) return `${meant(common)} It comes with hlb`;
  if (exists(resolvePath(folder, `roles/${name}`)))
    return `It is a role: write a playbook with "hosts" and "roles: [${name}]"`;
  if (here.length === 0) return '"hlb playbooks" lists those that come with hlb, "hlb init" writes a first one';
  const more = here.length > mostNames ? ` and ${here.length - mostNames} more` : '';
  return `The folder has ${here.slice(0, mostNames).join(', ')}${more}`;
}
