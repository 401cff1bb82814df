import { followPath } from '../../../language/expr/types/path.ts';
import { isModelName } from '../../../language/vars/names.ts';
import type { Term } from '../../../language/vars/term.ts';
import { formulasOf } from '../evaluated.ts';
import type { Entry, Rolling } from '../tree.ts';
import { modelSource, type PlayScope } from './world.ts';

/** Records what `hosts:`, `serial:` and the rollouts of a play read, and checks their fields of `hlb_cluster` and `hlb_node`. */
export function checkModelReads({ play, world, readNames, inventory, hosts }: PlayScope): void {
  const { options, report } = world.loading;
  const rollouts = [play.rolling ?? [], ...play.sections.map(({ entries }) => rolloutsIn(entries))].flat();
  for (const { name } of rollouts.flatMap(({ guards }) => guards))
    for (const variable of options.guards?.find(name)?.variables ?? [])
      if (isModelName(variable)) readNames.add(variable);
  const terms = [play.hosts, ...play.serial, ...rollouts.flatMap(termsOf)];
  const formulas = [...terms.flatMap(formulasOf), ...rollouts.flatMap(({ when }) => when)];
  // No task reads these, so no task reports what they cannot call.
  const reaching = hosts?.length === 0 ? [] : ['ansible_host', 'ansible_port', 'ansible_user'];
  const ofPlay = [play.gatherFacts, ...reaching.flatMap((name) => inventory?.get(name) ?? []).map(({ term }) => term)];
  report.add(
    [...formulas, ...ofPlay.flatMap(formulasOf)].flatMap(({ badCalls = [] }) => badCalls.map(({ error }) => error)),
  );
  for (const use of formulas.flatMap(({ names }) => names.variables)) {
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

function termsOf(rolling: Rolling): readonly (Term | undefined)[] {
  const { batch, groups, zone, spread, maxFailed, pause, pauseAfter, operationPause, guards } = rolling;
  return [
    ...batch,
    groups,
    zone,
    spread,
    maxFailed,
    pause,
    pauseAfter,
    operationPause?.pause,
    ...guards.map(({ args }) => args),
  ];
}
