import { perKey } from '../../core/memo.ts';
import type { Entry, Play, Role } from '../../project/playbook/tree.ts';
import type { Term, Variables } from '../../language/vars/term.ts';
import type { RunContext } from '../context.ts';

/**
 * Returns a function that finds all terms that may define a variable in a play, on any host. Used to determine the
 * variables that a task reads.
 */
export function definitionsOf(
  run: RunContext,
  play: Play,
  fileVars: ReadonlyMap<string, readonly Variables[]>,
): (name: string) => readonly Term[] {
  const layers: Variables[] = [play.vars, run.options.extraVars];
  const addRole = (role: Role | undefined): void => {
    if (role !== undefined) layers.push(role.defaults, role.vars, role.params);
  };
  for (const role of play.roles) addRole(role);
  const visit = (entries: readonly Entry[]): void => {
    for (const entry of entries) {
      if (entry.kind === 'block') {
        visit([...entry.entries, ...entry.rescue, ...entry.always]);
        continue;
      }
      addRole(entry.role);
      layers.push(...entry.keywords.vars);
    }
  };
  for (const section of play.sections) visit(section.entries);
  for (const host of run.inventory.hosts.values()) layers.push(...host.vars);
  for (const group of run.inventory.groups.values()) layers.push(...group.vars);
  const distinct = [...new Set(layers)];
  return perKey((name: string) => {
    const files = [...fileVars.values()].flat();
    return [...distinct, ...files, ...run.includedVars].flatMap((layer) => layer.get(name)?.term ?? []);
  });
}
