import { z } from 'zod';
import { lastLines } from '../../core/last-lines.ts';
import { perObject } from '../../core/memo.ts';
import { someOf } from '../../core/some-of.ts';
import { command } from '../../host/ask.ts';
import { factOf, problemOf } from '../../host/facts.ts';
import type { CommandFact } from '../../host/observation.ts';
import { type Cluster, type HostSnapshot, defineGuard, type Snapshot } from '../../modules/contract/guard.ts';
import { filledText, int, list, withDefault } from '../../modules/contract/params.ts';
import { hostNamed, machineVariables, settledWork, unknownHostRefusal } from './cluster/machines.ts';
import { factsOf } from './cluster/observed.ts';
import { refusal } from './cluster/refusal.ts';

const params = z.strictObject({
  max_unavailable: withDefault(
    int({ min: 1 }),
    1,
    'Maximum number of nodes that are not ready or disrupted at the same time',
  ),
  from: withDefault(
    filledText(),
    'control_plane',
    'Pattern of the hosts with an admin.conf; the guard uses the first answer',
  ),
  ignore: withDefault(list(filledText()), [], 'Names of nodes that need not be ready'),
  patience: withDefault(int({ min: 0 }), 120, 'Seconds to wait after a batch until the nodes are ready again'),
});

const nodesQuery = command(
  ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--request-timeout=10s', 'get', 'nodes', '--no-headers'],
  { timeoutMs: 15_000, answers: 'any' },
);

export default defineGuard({
  name: 'nodes_ready',
  summary: 'Allows a batch only if few enough nodes of the cluster are not ready, including those of the batch',
  examples: ['nodes_ready', 'nodes_ready:\n  max_unavailable: 2\n  ignore: [worker9]'],
  params,
  variables: machineVariables,
  observe: (p, cluster, snapshot) => {
    // One list is enough, so a host is asked only after those before it have failed.
    const hosts = cluster.match(p.from);
    const last = hosts.findIndex((host) => !hasFailed(snapshot.get(host)));
    return new Map(hosts.slice(0, last === -1 ? undefined : last + 1).map((host) => [host, [nodesQuery]]));
  },
  verdict: (p, given) => {
    const settled = settledWork(given);
    const { cluster, snapshot, disruptions } = settled.situation;
    const unknownHost = unknownHostRefusal(settled, ['node']);
    if (unknownHost !== undefined) return unknownHost;
    const nodes = nodesOf(p.from, cluster, snapshot);
    if (nodes === undefined) {
      return refusal(
        `No host of "${p.from}" could list the nodes${reasonText(p.from, cluster, snapshot)}`,
        'Make a control plane with /etc/kubernetes/admin.conf reachable',
      );
    }
    const counted = nodes.filter((node) => !p.ignore.includes(node.name));
    const names = new Set(nodes.map((node) => node.name));
    const isNode = (host: string): boolean => names.has(host.toLowerCase());
    const taking = [...disruptions].filter(([, { disrupts }]) => disrupts.has('node')).map(([host]) => host);
    const away = taking.filter((host) => !p.ignore.includes(host) && (isNode(host) || isMember(cluster, host)));
    const nameless = away.filter((host) => !isNode(host));
    const awayNodes = new Set(away.map((host) => host.toLowerCase()));
    const sick = counted.filter((node) => !node.ready && !awayNodes.has(node.name)).map((node) => node.name);
    const gone = away.length + sick.length;
    const parts = [
      ...(sick.length === 0 ? [] : [`not ready: ${someOf(sick)}`]),
      ...(away.length === 0 ? [] : [`unavailable: ${someOf(away)}`]),
      ...(nameless.length === 0 ? [] : [`no node is named ${nameless.join(', ')}`]),
    ];
    const message = `${counted.length - gone + nameless.length} of ${counted.length} nodes are ready, ${gone} not ready or disrupted, ${p.max_unavailable} allowed${parts.length === 0 ? '' : ` (${parts.join('; ')})`}`;
    const numbers = {
      nodes: counted.length,
      unavailable: gone,
      max_unavailable: p.max_unavailable,
      not_ready: sick,
      away,
    };
    return gone <= p.max_unavailable
      ? { verdict: 'pass', message, numbers }
      : {
          verdict: 'refuse',
          message,
          help: 'Repair the nodes, or name those that need not be ready with "ignore". hlb\'s playbooks take "--allow host/unreachable=NAME"',
          numbers,
        };
  },
  working: (p, cluster, snapshot) =>
    (nodesOf(p.from, cluster, snapshot) ?? [])
      .filter(({ name, ready }) => ready && !p.ignore.includes(name))
      .map(({ name }) => `the Node ${name}`),
  patience: (p) => p.patience,
});

/** Reports whether a host is or will be a node of the cluster. */
function isMember(cluster: Cluster, host: string): boolean {
  const groups = hostNamed(cluster, host)?.groups ?? [];
  return groups.includes('control_plane') || groups.includes('workers');
}

interface Node {
  readonly name: string;
  readonly ready: boolean;
}

/** Returns the nodes as reported by the first host that answered; undefined if none did. */
function nodesOf(from: string, cluster: Cluster, snapshot: Snapshot): readonly Node[] | undefined {
  for (const host of cluster.match(from)) {
    const fact = factOf(factsOf(snapshot, host), nodesQuery);
    if (fact?.code === 0) return nodesIn(fact);
  }
  return undefined;
}

const nodesIn = perObject(({ stdout }: CommandFact): readonly Node[] =>
  stdout.split('\n').flatMap((line) => {
    const [name = '', status = ''] = line.trim().split(/\s+/);
    // For example "Ready,SchedulingDisabled".
    return name === '' ? [] : [{ name, ready: status.split(',').includes('Ready') }];
  }),
);

function hasFailed(status: HostSnapshot | undefined): boolean {
  if (status?.kind !== 'seen') return status !== undefined;
  return problemOf(status.facts, nodesQuery) !== undefined || (factOf(status.facts, nodesQuery)?.code ?? 0) !== 0;
}

function reasonText(from: string, cluster: Cluster, snapshot: Snapshot): string {
  const reasons = cluster.match(from).flatMap((host) => {
    const status = snapshot.get(host);
    if (status === undefined) return [];
    if (status.kind === 'unreachable') return [`${host}: ${status.reason}`];
    const error = lastLines(factOf(status.facts, nodesQuery)?.stderr ?? '', 1);
    return error === undefined ? [] : [`${host}: ${error}`];
  });
  return reasons.length === 0 ? '' : `: ${reasons.join('; ')}`;
}
