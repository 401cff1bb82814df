import { isDeepStrictEqual } from 'node:util';
import type { InterimState } from '../../engine/journal/record.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { Input } from '../input/load.ts';
import { withOwnPlay } from '../read-only/own-play.ts';

/** Joins consecutive states that differ only in their host, such as a server that is drained in all balancers. */
function joined(states: readonly InterimState[]): readonly (Omit<InterimState, 'host'> & { hosts: string[] })[] {
  const groups: { readonly state: Omit<InterimState, 'host'>; readonly hosts: string[] }[] = [];
  for (const { host, ...state } of states) {
    const last = groups.at(-1);
    if (last !== undefined && isDeepStrictEqual(last.state, state)) last.hosts.push(host);
    else groups.push({ state, hosts: [host] });
  }
  return groups.map(({ state, hosts }) => ({ ...state, hosts }));
}

/**
 * Creates the plays with the tasks that end interim states. A play before them takes the locks of the hosts that were
 * `changing`, so that a node does not go back into service while kubeadm still works on it.
 */
export function endingPlays(
  input: Input,
  states: readonly InterimState[],
  changing: readonly string[],
): readonly Play[] {
  const busy = changing.filter((host) => input.inventory.hosts.has(host));
  const waiting = {
    name: 'Wait for the steps that the interrupted run has started',
    hosts: busy,
    gather_facts: false,
    ...states[0]?.keywords,
    rolling: { batch: '100%' },
    tasks: [{ meta: 'noop' }],
  };
  const plays = joined(states).map(({ hosts, module, state, end, keywords }) => ({
    name: `End what was interrupted: ${state}`,
    hosts,
    gather_facts: false,
    ...keywords,
    tasks: [{ name: `End "${state}"`, [module]: end, ignore_errors: true, ignore_unreachable: true }],
  }));
  const { playbooks } = withOwnPlay(
    input,
    'interrupted-run.yml',
    JSON.stringify([...(busy.length > 0 ? [waiting] : []), ...plays]),
  );
  return playbooks.flatMap((playbook) => playbook.plays);
}
