import { addTo } from '../core/lists-by-key.ts';
import type { Event, NodeBackends } from '../core/events.ts';
import { counted } from './counted.ts';

/** Live API servers behind the balancers of all nodes, with the current and the lowest numbers. */
export interface Backends {
  readonly now: readonly NodeBackends[];
  /**
   * The first node with the lowest number. A node on which the probe found no API has 0, whatever its balancer lists. There is none
   * if the API was down only from before the run or with the operator's consent, since no margin was promised then.
   */
  readonly lowest: Lowest | undefined;
}

interface Lowest {
  readonly node: string;
  readonly live: number;
  readonly at: number;
  readonly byProbe?: true;
}

export function lowestMarginText({ node, live, byProbe }: Lowest): string {
  if (byProbe) return `Lowest margin: 0, since API requests from ${node} failed`;
  return `Lowest margin: ${counted(live, 'live API backend')} on ${node}`;
}

/** Collects the numbers of a rollout. `seen` returns undefined until the first number arrives. */
export function createBackends(): { readonly emit: (event: Event) => void; readonly seen: () => Backends | undefined } {
  const now = new Map<string, NodeBackends>();
  /** The nodes that have had a live API server in this run. */
  const served = new Set<string>();
  let lowest: Backends['lowest'];
  let acceptsDowntime = false;
  let wasDown = false;
  return {
    emit: (event) => {
      if (event.type === 'guard-verdict') acceptsDowntime ||= event.downtime === true;
      if (event.type === 'api-requests') {
        wasDown ||= event.withoutApi.length > 0;
        // `failures` leaves out those of accepted downtime, and of paths that failed before.
        const node = event.withoutApi.find((name) => event.failures.some((one) => one.node === name));
        if (node !== undefined && lowest?.live !== 0) lowest = { node, live: 0, at: event.at, byProbe: true };
      }
      if (event.type !== 'api-backends') return;
      for (const { node, live } of event.nodes) {
        now.set(node, { node, live });
        if (live === 'unknown') continue;
        if (live > 0) served.add(node);
        if (live === 0 && (acceptsDowntime || !served.has(node))) wasDown = true;
        else if (live < (lowest?.live ?? Number.POSITIVE_INFINITY)) lowest = { node, live, at: event.at };
      }
    },
    seen: () =>
      now.size === 0
        ? undefined
        : { now: [...now.values()], lowest: wasDown && lowest?.live !== 0 ? undefined : lowest },
  };
}

/** The maximum number of nodes to show individually. With more, nodes are grouped by their number. */
const numberedNodes = 16;

/** Returns `3 3 3 2 3` in the order of the nodes, or `3 on 498 nodes, 2 on w17, w18`. */
export function backendsText(nodes: readonly NodeBackends[]): string {
  if (nodes.length <= numberedNodes)
    return nodes.map(({ live }) => (live === 'unknown' ? '?' : String(live))).join(' ');
  const byCount = new Map<NodeBackends['live'], string[]>();
  for (const { node, live } of nodes) addTo(byCount, live, node);
  return [...byCount]
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([live, names]) => {
      const count = live === 'unknown' ? '?' : live;
      return `${count} on ${names.length <= 3 ? names.join(', ') : `${names.length} nodes`}`;
    })
    .join(', ');
}
