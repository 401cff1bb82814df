import { followPath } from '../../expr/types/path.ts';
import { isModelName } from '../../vars/names.ts';
import type { Term } from '../../vars/term.ts';
import { formulasOf } from '../evaluated.ts';
import type { Entry, Rolling } from '../tree.ts';
import { modelSource, type PlayScope } from './world.ts';

/** Records what `hosts:`, `serial:` and the rollouts of a play read, and checks their fields of `hlb_cluster` and `hlb_node`. */
export function checkModelReads({ play, world, readNames }: PlayScope): void {
  const { options, report } = world.loading;
  const rollouts = [play.rolling ?? [], ...play.sections.map(({ entries }) => rolloutsIn(entries))].flat();
  for (const { name } of rollouts.flatMap(({ guards }) => guards))
    for (const variable of options.guards?.find(name)?.variables ?? [])
      if (isModelName(variable)) readNames.add(variable);
  const terms = [play.hosts, ...play.serial, ...rollouts.flatMap(termsOf)];
  for (const use of terms.flatMap(formulasOf).flatMap(({ names }) => names.variables)) {
    readNames.add(use.name);
    const found = isModelName(use.name) ? followPath(modelSource(use.name).type, use.path) : undefined;
    if (found?.ok !== false) continue;
    const owner = [use.name, ...use.path.slice(0, found.index)].join('.');
    report.error('playbook/unknown-field', use.at, `"${owner}" has no field "${found.key}"`, found.help);
  }
}

function rolloutsIn(entries: readonly Entry[]): Rolling[] {
  return entries.flatMap((entry) =>
    entry.kind === 'block'
      ? [entry.rolling ?? [], rolloutsIn([...entry.entries, ...entry.rescue, ...entry.always])].flat()
      : [],
  );
}

function termsOf({ batch, spread, maxFailed, pause, guards }: Rolling): readonly (Term | undefined)[] {
  return [...batch, spread, maxFailed, pause, ...guards.map(({ args }) => args)];
}
