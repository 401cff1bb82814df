import { constantOf } from '../../../language/vars/constant.ts';
import type { Variables } from '../../../language/vars/term.ts';
import { parseYaml } from '../../../language/yaml/parse.ts';
import type { Loading } from '../loading.ts';
import { leaves } from '../select.ts';
import type { Entry, Play } from '../tree.ts';
import { readPlay } from './play.ts';

// Adds the steps of `hlb drain` to an operation with `stops: node` and without a planner.

const input = 'maintenance_evicts';

/** Runs on the hosts of each play that has a rollout. */
const marking = `
name: Find the nodes that are drained
hosts: all
gather_facts: false
check_mode: true
tasks:
  - name: Record that the node will be drained
    set_fact: {maintenance_planned: true}
    when: ${input} | default(true) | bool`;

const checking = `
name: Check the drains
hosts: "{{ hlb_cluster.patterns.nodes_not_skipped }}"
gather_facts: false
check_mode: true
tasks:
  - name: List the obstacles and the workloads
    import_role: {name: maintenance, tasks_from: check-drains}`;

/** The tasks of a rollout run between `pre_tasks` and `post_tasks`. */
const draining = `
hosts: all
vars: {${input}: true}
pre_tasks:
  - import_role: {name: maintenance, tasks_from: evict}
    when: &drains [hlb_node.is_node | default(false), ${input} | bool]
post_tasks:
  - {name: Run the handlers while the node is drained, meta: flush_handlers}
  - import_role: {name: maintenance, tasks_from: resume}
    when: *drains`;

const entriesOf = ({ sections }: Play): readonly Entry[] => sections.flatMap(({ entries }) => entries);

const hasRollout = (entries: readonly Entry[]): boolean =>
  entries.some((one) => one.kind === 'block' && (one.rolling !== undefined || hasRollout(one.entries)));

/** Returns a task of the role `maintenance`, which drains by itself, or the include of that role. */
const maintenanceIn = (entries: readonly Entry[]) =>
  leaves(entries).find(
    (one) => one.role?.defaults.has(input) || (one.kind === 'include' && constantOf(one.target) === 'maintenance'),
  );

/** Returns the variables of a play, with the value of `maintenance_evicts` that it gives to the role. */
function varsWithInput(play: Play): Variables {
  const use = maintenanceIn(entriesOf(play));
  const given = [...(use?.keywords.vars ?? []), ...(use?.role ? [use.role.params] : [])].flatMap((one) => [...one]);
  return new Map([...play.vars, ...given.filter(([name]) => name === input)]);
}

type Read = (text: string, id: string, keywords?: Play['keywords']) => Play | undefined;

function withDrainedRollouts(play: Play, read: Read): Play {
  const drainOf = (id: string) => read(draining, `${id}/drain`, play.keywords);
  const drain = drainOf(play.id);
  const vars = new Map([...(drain?.vars ?? []), ...play.vars]);
  if (play.rolling !== undefined) {
    const [before, after] = maintenanceIn(entriesOf(play)) === undefined ? (drain?.sections ?? []) : [];
    return { ...play, vars, sections: before && after ? [before, ...play.sections, after] : play.sections };
  }
  const inside = (entries: readonly Entry[]): readonly Entry[] =>
    entries.map((one) => {
      if (one.kind !== 'block') return one;
      if (one.rolling === undefined) return { ...one, entries: inside(one.entries) };
      const [before, after] = maintenanceIn(one.entries) === undefined ? (drainOf(one.id)?.sections ?? []) : [];
      return before && after ? { ...one, entries: [...before.entries, ...one.entries, ...after.entries] } : one;
    });
  return { ...play, vars, sections: play.sections.map((one) => ({ ...one, entries: inside(one.entries) })) };
}

/** Drains the nodes of each batch, and lists the impact before the first rollout. */
export function withDrains(loading: Loading, plays: readonly Play[]): readonly Play[] {
  const { shippedFolder } = loading.options;
  const own = plays.filter(({ operation }) => operation === undefined);
  const rollouts = own.filter((play) => play.rolling !== undefined || hasRollout(entriesOf(play)));
  const [first] = rollouts;
  if (shippedFolder === undefined || first === undefined) return plays;
  // The roles are found beside this path, whichever roles the project has.
  const path = `${shippedFolder}/(the drain)`;
  const read: Read = (text, id, keywords) => {
    const { root } = parseYaml({ path, text });
    const setting = { keywords: keywords ?? {}, vars: new Map(), trail: [] };
    return root?.kind === 'mapping' ? readPlay(loading, root, path, id, setting) : undefined;
  };
  const marks = rollouts.flatMap((play) => {
    const mark = read(marking, `${play.id}/mark`);
    return mark === undefined ? [] : { ...mark, hosts: play.hosts, vars: varsWithInput(play) };
  });
  const checks = [...marks, read(checking, `${first.id}/check`, first.keywords) ?? []].flat();
  return plays.flatMap((play) => [
    ...(play === first ? checks : []),
    rollouts.includes(play) ? withDrainedRollouts(play, read) : play,
  ]);
}
