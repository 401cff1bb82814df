import { join, resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { tried } from '../../core/result.ts';
import { localFiles } from '../../system/files.ts';
import { problem } from '../problem.ts';
import { localOrShipped, shippedFolder } from '../shipped-playbooks.ts';

const name = 'due.yml';
const shipped = join(shippedFolder, name);

/** Matches the role `due` in a list of roles, or as the name of an imported role. */
const usesRoleDue = /(?:- |\b(?:role|name): |roles: *\[(?:.*, *)?)["']?due["']? *(?:[,}\]#]|$)/m;

/** Reports whether the project has a copy of due.yml. Its roles are copies too, so it lacks the checks of later releases. */
function hasCopy(): boolean {
  return resolve(name) !== shipped && usesRoleDue.test(tried(() => localFiles.readFile(name)) ?? '');
}

/** Returns the path of a playbook that finds pending work. A copy of due.yml is passed over, so it cannot block a restore. */
export const pathOfFinder = (playbook: string): string =>
  playbook === name && hasCopy() ? shipped : localOrShipped(playbook);

/** Returns the error for a project with a copy of due.yml, whose own checks would otherwise be lost without notice. */
export function refuseCopiedDue(): readonly Diagnostic[] {
  if (!hasCopy()) return [];
  const message = `Expected your own checks in the setting "plan_checks", found a copy of hlb's ${name} in the project`;
  const help = `Move the tasks that you have added into checks.yml beside the inventory, and set plan_checks: "{{ inventory_dir }}/checks.yml". Then delete ${name} and roles/due`;
  return [problem('cli/copied-playbook', message, help)];
}
