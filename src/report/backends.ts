import { addTo } from '../core/lists-by-key.ts';
import type { Event, NodeBackends } from '../core/events.ts';
import { counted } from './counted.ts';

/** Live API servers behind the balancers of all nodes, with the current and the lowest numbers. */
export interface Backends {
  readonly now: readonly NodeBackends[];
  /** The first node with the lowest number. A node on which the probe found no API has 0, whatever its balancer lists. */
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
  let lowest: Backends['lowest'];
  return {
    emit: (event) => {
      const [without] = event.type === 'api-requests' ? event.withoutApi : [];
      if (without !== undefined && lowest?.live !== 0) lowest = { node: without, live: 0, at: event.at, byProbe: true };
      if (event.type !== 'api-backends') return;
      for (const { node, live } of event.nodes) {
        now.set(node, { node, live });
        if (live !== 'unknown' && live < (lowest?.live ?? Number.POSITIVE_INFINITY))
          lowest = { node, live, at: event.at };
      }
    },
    seen: () => (now.size === 0 ? undefined : { now: [...now.values()], lowest }),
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
