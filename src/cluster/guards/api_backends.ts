import { z } from 'zod';
import { someOf } from '../../core/some-of.ts';
import { readyText } from './availability/api-server.ts';
import { marginQueries, nameOf } from './availability/cluster-view.ts';
import {
  marginOf,
  marginText,
  type MarginVerdict,
  type NodeMargin,
  nodeMargin,
  type NodeView,
  weakestJson,
} from './availability/margin.ts';
import { nodesToAsk } from './availability/scope.ts';
import { type LoadStep, mayLoad, transitionOf, undoOf } from './availability/transition.ts';
import type { Disrupts, ListedServer, Listing } from '../../modules/contract/define.ts';
import { defineGuard, type GuardVerdict, type Situation } from '../../modules/contract/guard.ts';
import { bool, filledText, int, list, optional, withDefault } from '../../modules/contract/params.ts';
import { balancersIn, nodeNamed, type Observed, observedCluster, serversTaken } from './cluster/observed.ts';
import { endpointRefusal, withoutLostRoutes } from './cluster/other-endpoint.ts';
import { overCluster } from './cluster/over-cluster.ts';
import { downtimeHelp, refusal } from './cluster/refusal.ts';

const server = z.strictObject({
  name: filledText(),
  address: filledText(),
  port: int({ min: 1, max: 65535 }).default(6443),
});

const params = z.strictObject({
  min: withDefault(
    int({ min: 1 }),
    1,
    'Minimum number of live API servers in the balancer of every node, at all times',
  ),
  nodes: optional(
    filledText(),
    'Pattern of the hosts whose balancers count; all balancers of the cluster when left out',
  ),
  servers: optional(
    z.array(server).min(1, { error: 'Expected at least one API server' }),
    'The API servers that every balancer lists after the rollout; no balancer removes a server before all balancers list these and can reach them',
  ),
  allow_unknown: withDefault(list(filledText()), [], 'Names of nodes that are ignored if they cannot be observed'),
  allow_gap: withDefault(
    bool(),
    false,
    'Allow a node to be without its balancer while the balancer is replaced, one node at a time',
  ),
  accept_downtime: withDefault(bool(), false, 'Accept that the API is down while the only API server restarts'),
  patience: withDefault(int({ min: 0 }), 60, 'Seconds to wait after a batch until the servers are up again'),
});
type Params = z.output<typeof params>;

export default defineGuard({
  name: 'api_backends',
  summary: 'Allows a batch only if the balancer of every node keeps enough live API servers',
  examples: ['api_backends', 'api_backends:\n  min: 2\n  allow_unknown: [worker7]'],
  params,
  ...overCluster<Params>({
    ask: marginQueries,
    counts: ['api_server', 'etcd', 'node', 'balancer'],
    needsAll,
    judge,
  }),
  backends: (p, cluster, snapshot) => {
    const observed = observedCluster(cluster, snapshot);
    if (!observed.ok) return [];
    // A balancer counts only if the node uses it, and of several endpoints the weakest counts.
    const nodes = countedNodes(p, { cluster }, observed.value);
    const elsewhere = new Set(nodes.flatMap(({ name, through }) => (through && !through.client ? [name] : [])));
    const least = new Map<string, number | 'unknown'>();
    for (const node of nodes.filter(({ name, through }) => through !== undefined || !elsewhere.has(name))) {
      const { keeps, listed } = nodeMargin(node, observed.value.view.healthy, new Set());
      const other = least.get(node.name) ?? keeps.length;
      least.set(node.name, listed === 'unknown' || other === 'unknown' ? 'unknown' : Math.min(other, keeps.length));
    }
    return [...least].map(([node, live]) => ({ node, live }));
  },
  working: (p, cluster, snapshot) => {
    const observed = observedCluster(cluster, snapshot);
    if (!observed.ok) return [];
    const nodes = countedNodes(p, { cluster }, observed.value).filter(({ loaded }) => loaded !== 'unknown');
    return [
      ...[...observed.value.view.healthy].map((name) => `the API server of ${name}`),
      ...nodes.map(({ name }) => `the balancer of ${name}`),
    ];
  },
  undo: (p, { cluster, snapshot, disruptions }, before) => {
    const [now, then] = [observedCluster(cluster, snapshot), observedCluster(cluster, before)];
    if (!now.ok) return refusal(`Cannot determine the cluster's topology from the inventory: ${now.error}`);
    const problem = then.ok ? undoProblem(p, [...disruptions.keys()], now.value, then.value) : undefined;
    return problem === undefined ? { verdict: 'pass', message: '', numbers: {} } : refusal(problem.message);
  },
});

/** An API server fails together with the etcd on its host, and both fail with the node. */
const standsOn: readonly Disrupts[] = ['api_server', 'etcd', 'node'];

function needsAll(p: Params, situation: Omit<Situation, 'moment'>, observed: Observed): boolean {
  const work = [...situation.disruptions];
  const ordersLists = p.servers !== undefined && work.some(([, { lists }]) => lists.length > 0);
  if (nodesToAsk({ taken: serversTaken(situation, observed, standsOn), ordersLists }) === 'all') return true;
  // Without a balancer that counts, the verdict would be a refusal.
  const among = p.nodes === undefined ? undefined : situation.cluster.match(p.nodes);
  return among !== undefined && !work.some(([name]) => observed.cluster.balancers.has(name) && among.includes(name));
}

function judge(p: Params, situation: Situation, observed: Observed): GuardVerdict {
  const away = serversTaken(situation, observed, standsOn);
  const verdict = verdictOn(p, situation, observed, away);
  if (verdict.verdict === 'pass' || observed.cluster.apiServers.length > 1 || away.size === 0) return verdict;
  // Accepted downtime excuses the absence of the only API server, and nothing else.
  const otherwise = verdictOn(p, situation, observed, new Set());
  if (otherwise.verdict === 'refuse') return otherwise;
  if (!p.accept_downtime) return { ...verdict, help: downtimeHelp };
  return {
    verdict: 'pass',
    message: `${awayText(away)}the API is down, as accepted`,
    downtime: true,
    numbers: verdict.numbers,
  };
}

function verdictOn(p: Params, situation: Situation, observed: Observed, away: ReadonlySet<string>): GuardVerdict {
  const nodes = countedNodes(p, situation, observed).map((node) =>
    withoutLostRoutes(withoutAnnouncers(node, situation, observed), situation, observed),
  );
  const healthy = new Set([...observed.view.healthy].filter((name) => !away.has(name)));
  const gaps = gapsIn(situation, observed);
  if (gaps.length > 0 && !p.allow_gap) {
    return refusal(
      `${gaps.join(', ')} would be without a balancer, with 0 backends, while it is replaced, restarted or made to listen elsewhere`,
      'Change its servers with haproxy_config, which hands the listener over, or accept the gap with "allow_gap: true"',
    );
  }
  if (gaps.length > 1) return refusal(`${gaps.length} nodes would be without a balancer at once: ${gaps.join(', ')}`);
  const staying = nodes.filter((node) => !isApart(situation, observed, node, away, gaps));
  if (nodes.length === 0) {
    return refusal('No node has a balancer that counts', 'Check "nodes", and the groups of the inventory');
  }
  const margin = marginOf(staying, observed.view.healthy, away, p.min);
  const numbers = {
    min: p.min,
    nodes: staying.length,
    healthy: [...observed.view.healthy],
    away: [...away],
    weakest: weakestJson(margin),
  };
  if (!margin.safe) {
    const problem =
      endpointRefusal(staying, observed, away, p.min) ?? marginRefusal(p, margin, observed, away, situation);
    return { verdict: 'refuse', ...problem, numbers };
  }
  if (healthy.size < p.min) {
    const message = `${awayText(away)}the cluster keeps ${healthy.size} of ${observed.view.healthy.size} live API servers; needs ${p.min}`;
    return { verdict: 'refuse', message, numbers };
  }
  const problem =
    orderProblem(p, situation, observed, balancersIn(nodes), healthy) ?? listProblem(p, situation, observed, healthy);
  if (problem !== undefined) return { verdict: 'refuse', ...problem, numbers };
  const left = leftOut(p, observed);
  return { verdict: 'pass', message: `${awayText(away)}${marginText(margin)}${left}`, numbers };
}

type Problem = Pick<GuardVerdict, 'message' | 'help'>;

/** Returns the nodes whose kubelet uses a balancer, except unreachable ones that `allow_unknown` names. */
function countedNodes(
  p: Params,
  { cluster }: Pick<Situation, 'cluster'>,
  { view, apart, cluster: { vip } }: Observed,
): readonly NodeView[] {
  const among = p.nodes === undefined ? undefined : new Set(cluster.match(p.nodes));
  return view.nodes.filter(
    (node) =>
      // Every node uses the shared address of kube-vip.
      (among === undefined || among.has(node.name) || node.name === vip) &&
      !apart.has(node.name) &&
      !(node.loaded === 'unknown' && p.allow_unknown.includes(node.name)),
  );
}

/** Removes the control planes whose kube-vip is replaced: they cannot hold the shared address. */
function withoutAnnouncers(node: NodeView, { disruptions }: Situation, { cluster }: Observed): NodeView {
  if (node.name !== cluster.vip || node.loaded === 'unknown') return node;
  return {
    ...node,
    loaded: new Set([...node.loaded].filter((name) => disruptions.get(name)?.disrupts.has('balancer') !== true)),
  };
}

/**
 * Returns the nodes that lose their balancer but keep running. A host that is disrupted as a whole does not count,
 * because it has no clients left, unless it balances for other hosts.
 */
function gapsIn({ disruptions }: Situation, { cluster, apart }: Observed): readonly string[] {
  return [...cluster.balancers].flatMap(([name, { placement }]) => {
    const work = disruptions.get(name)?.disrupts;
    if (work === undefined || apart.has(name)) return [];
    return work.has('balancer') || (placement === 'external' && work.has('node')) ? [name] : [];
  });
}

/**
 * Reports whether a node needs no API servers, because it is disrupted as a whole. This does not apply if the same work
 * disrupts API servers of other hosts that the node lists: the node may be back, or may never have stopped, while those
 * are still down.
 */
function isApart(
  situation: Situation,
  observed: Observed,
  { name, loaded }: NodeView,
  away: ReadonlySet<string>,
  gaps: readonly string[],
): boolean {
  const work = situation.disruptions.get(name);
  const isExternal = observed.cluster.balancers.get(name)?.placement === 'external';
  if (work === undefined || !(gaps.includes(name) || (work.disrupts.has('node') && !isExternal))) return false;
  const own = serversTaken({ cluster: situation.cluster, disruptions: new Map([[name, work]]) }, observed, standsOn);
  const lost = loaded === 'unknown' ? [] : [...loaded].filter((server) => away.has(server) && !own.has(server));
  return lost.length === 0;
}

/**
 * Checks each list of API servers that the work loads: it must contain enough live servers, and removing the others
 * must be safe. This includes nodes that `allow_unknown` names, because the rollout changes them.
 */
function listProblem(
  p: Params,
  situation: Situation,
  observed: Observed,
  healthy: ReadonlySet<string>,
): Problem | undefined {
  for (const [name, { lists, problem: unanswered }] of situation.disruptions) {
    const seen = nodeNamed(observed, name);
    if (seen === undefined || observed.apart.has(name)) continue;
    // The current list of a node in `allow_unknown` is not known, only its next one.
    const isLeftOut = seen.loaded === 'unknown' && p.allow_unknown.includes(name);
    const node = isLeftOut ? { name, loaded: new Set<string>() } : seen;
    for (const listed of lists) {
      const problem =
        typeof listed === 'string'
          ? untoldProblem(name, listed, observed, unanswered)
          : loadProblem(stepTo(node, namesOf(listed, observed)), node, observed, healthy, p.min);
      if (problem !== undefined) return problem;
    }
  }
  return undefined;
}

/**
 * Returns a problem if the next list of API servers cannot be determined. A service's own file is known only if the
 * balancer reports that it already serves that file.
 */
function untoldProblem(
  name: string,
  listed: Extract<Listing, string>,
  { cluster, answers }: Observed,
  unanswered: string | undefined,
): Problem | undefined {
  const message = `Which API servers ${name} would list cannot be known in advance`;
  if (listed === 'unknown' && unanswered !== undefined) return { message: `${message}: ${unanswered}` };
  if (listed === 'unknown')
    return { message, help: 'Give "servers" of haproxy_config without results of tasks that run in the rollout' };
  // The balancer of this host runs as a pod, so the service is a different haproxy.
  if (cluster.balancers.get(name)?.placement === 'static_pod') return undefined;
  const { servedHash, fileHash } = answers.get(name)?.status?.balancer ?? {};
  if (listed === 'file' && servedHash !== undefined && servedHash === fileHash) return undefined;
  return {
    message: `${message}: a service of haproxy would read a configuration that ${listed === 'file' ? 'it does not serve now' : 'a task of the rollout may have changed'}`,
    help: 'Write the configuration with haproxy_config, which has it loaded too',
  };
}

/** Checks the return to a former list like a contraction, because its servers may have failed since. */
function undoProblem(p: Params, names: readonly string[], now: Observed, then: Observed): Problem | undefined {
  for (const name of names) {
    const node = nodeNamed(now, name);
    const former = nodeNamed(then, name)?.loaded;
    // The former list is unknown here. The host itself checks it before it loads it.
    if (node === undefined || former === undefined || former === 'unknown' || now.apart.has(name)) continue;
    const { loaded } = node;
    const isSame = loaded !== 'unknown' && loaded.size === former.size && [...former].every((one) => loaded.has(one));
    // The node has too few live API servers already, so there is nothing to lose. The host itself checks the former
    // servers.
    if (isSame || !marginOf([node], now.view.healthy, new Set(), p.min).safe) continue;
    const made = stepTo({ name, loaded: former }, loaded === 'unknown' ? [] : [...loaded]);
    const problem = loadProblem(undoOf(made), node, now, now.view.healthy, p.min);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function stepTo(node: NodeView, to: readonly string[]): LoadStep {
  const from = node.loaded === 'unknown' ? [] : [...node.loaded];
  const phase = from.every((name) => to.includes(name)) ? 'expand' : 'contract';
  return { phase, node: node.name, from, to };
}

/**
 * Checks the order expand, verify, contract: no server may leave any list before every node has the new servers loaded
 * and live.
 */
function orderProblem(
  p: Params,
  { disruptions, moment }: Situation,
  observed: Observed,
  nodes: readonly NodeView[],
  healthy: ReadonlySet<string>,
): Problem | undefined {
  if (p.servers === undefined) return undefined;
  const desired = namesOf(p.servers, observed);
  const transition = transitionOf({ nodes, desired, healthy, least: p.min });
  if (transition.kind === 'refused') {
    const on = transition.nodes.join(', ');
    if (transition.reason === 'unknown') return { message: `Cannot ask ${on} what its balancer has loaded` };
    if (transition.reason === 'empty') return { message: `The new list of backends is empty on ${on}, needs ${p.min}` };
    const alive = desired.filter((name) => healthy.has(name)).length;
    const state = (name: string): string =>
      observed.view.healthy.has(name) && !healthy.has(name) ? 'would be unavailable' : stateText(name, observed);
    const states = desired.map((name) => `${name} ${state(name)}`).join(', ');
    return {
      message: `The new list keeps ${alive} of ${desired.length} live backends on ${on}, needs ${p.min}: ${states}`,
    };
  }
  const counted = new Map(nodes.map((node) => [node.name, node]));
  const shrinks = [...disruptions].some(([name, { lists }]) => {
    const node = counted.get(name);
    const to = lists.flatMap((one) => (typeof one === 'string' ? [] : [namesOf(one, observed)]));
    return node !== undefined && to.some((names) => stepTo(node, names).phase === 'contract');
  });
  // Before the first change, only the reachability of the new list can be checked. The order is checked for each batch.
  if (!shrinks || moment === 'rollout') return undefined;
  const waiting = transition.steps.find((step) => step.phase === 'expand');
  if (waiting !== undefined) {
    const missing = waiting.to.filter((name) => !waiting.from.includes(name)).join(', ');
    return {
      message: `Node ${waiting.node} does not list ${missing} yet, and no server may be removed before every balancer lists all new ones`,
      help: 'Run haproxy_config with "keep_loaded: true" over all nodes first',
    };
  }
  for (const node of nodes) {
    const step: LoadStep = { phase: 'contract', node: node.name, from: [], to: desired };
    const problem = loadProblem(step, node, observed, healthy, p.min);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Returns the inventory's names of listed servers. A server that is not in the inventory keeps its own name. */
function namesOf(servers: readonly ListedServer[], { cluster }: Observed): readonly string[] {
  return servers.map((one) => nameOf(cluster, one));
}

function loadProblem(
  step: LoadStep,
  node: NodeView,
  observed: Observed,
  healthy: ReadonlySet<string>,
  least: number,
): Problem | undefined {
  const { safe, weakest } = mayLoad(step, node, healthy, least);
  if (safe) return undefined;
  const { up } = node;
  const states = step.to.map((name) => {
    const state = stateText(name, observed);
    if (!healthy.has(name)) return `${name} ${state}`;
    return step.phase === 'contract' && up !== undefined && !up.has(name)
      ? `${name} not up on this node`
      : `${name} ready`;
  });
  const keeps = weakest?.keeps.length ?? 0;
  const from = step.from.length === 0 ? '' : ` instead of ${step.from.join(', ')}`;
  return {
    message: `Node ${step.node} would list ${step.to.join(', ') || 'no server'}${from} and keep ${keeps} of ${step.to.length} live backends, needs ${least}: ${states.join(', ')}`,
    help: 'Add servers that are ready first, and take old ones out when every node has the new ones up',
  };
}

function stateText(name: string, { view }: Observed): string {
  const status = view.ready.get(name);
  return status === undefined ? 'not asked' : readyText(status);
}

function marginRefusal(
  p: Params,
  margin: MarginVerdict,
  observed: Observed,
  away: ReadonlySet<string>,
  { snapshot }: Situation,
): Problem {
  const of = (node: NodeMargin): string => {
    if (node.listed === 'unknown') {
      const silence = observed.cluster.hasNoBalancer
        ? 'its kubeconfig names no endpoint'
        : 'its balancer does not report what it has loaded';
      const status = snapshot.get(node.node);
      const reason = status?.kind === 'unreachable' ? status.reason : silence;
      return `node ${node.node} cannot be asked (${reason}) and counts as having no live backend`;
    }
    const view = nodeNamed(observed, node.node);
    const loaded = view === undefined || view.loaded === 'unknown' ? [] : [...view.loaded];
    const states = loaded.map((name) => {
      if (away.has(name)) return `${name} would be unavailable`;
      if (node.keeps.includes(name)) return `${name} stays`;
      return observed.view.healthy.has(name) ? `${name} not up on this node` : `${name} ${stateText(name, observed)}`;
    });
    return `node ${node.node} keeps ${node.keeps.length} of ${node.listed} backends${states.length === 0 ? '' : ` (${states.join(', ')})`}`;
  };
  const unknown = margin.failing.filter((node) => node.listed === 'unknown').map((node) => node.node);
  return {
    message: `${awayText(away)}${someOf(margin.failing.map(of), '; ')}; needs ${margin.needs}`,
    ...(unknown.length === 0 ? {} : { help: unknownHelp(p, unknown) }),
  };
}

/**
 * A node that is switched off loses nothing while API servers restart. It must not miss a change of the list: it could
 * come back to servers that are all gone.
 */
function unknownHelp({ servers }: Params, nodes: readonly string[]): string {
  const names = nodes.join(', ');
  if (servers !== undefined)
    return `Make ${names} reachable: with its old list it may find no API server when it comes back. If its machine is permanently gone, remove the node from the cluster first`;
  return `Make ${names} reachable. If it is switched off, leave it out with "allow_unknown", which hlb's playbooks take as "--allow host/unreachable=${nodes.join(',')}"`;
}

function awayText(away: ReadonlySet<string>): string {
  return away.size === 0 ? '' : `while ${[...away].join(', ')} ${away.size === 1 ? 'is' : 'are'} unavailable: `;
}

function leftOut(p: Params, { view, apart }: Observed): string {
  const unknown = view.nodes.filter((node) => node.loaded === 'unknown' && p.allow_unknown.includes(node.name));
  const parts = [
    ...(unknown.length === 0 ? [] : [`left out by name: ${unknown.map((node) => node.name).join(', ')}`]),
    ...(apart.size === 0 ? [] : [`not joined yet: ${[...apart].join(', ')}`]),
  ];
  return parts.length === 0 ? '' : `; ${parts.join('; ')}`;
}
