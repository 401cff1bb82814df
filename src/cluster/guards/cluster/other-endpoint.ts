import { addTo } from '../../../core/lists-by-key.ts';
import { someOf } from '../../../core/some-of.ts';
import { type NodeView, nodeMargin } from '../availability/margin.ts';
import { leftBehindHelp, moveHelp, serversThrough, type Through } from '../../balancer/used-endpoint.ts';
import type { Situation } from '../../../modules/contract/guard.ts';
import type { Observed } from './observed.ts';

/** Removes the API servers behind an address whose host goes down. For the only control plane, its API server says it all. */
export function withoutLostRoutes(node: NodeView, { disruptions }: Situation, { cluster }: Observed): NodeView {
  if (node.through === undefined || node.loaded === 'unknown') return node;
  const [only, ...others] = cluster.apiServers;
  const isDown = (host: string): boolean =>
    disruptions.get(host)?.disrupts.has('node') === true && (others.length > 0 || host !== only?.name);
  return { ...node, loaded: serversThrough(node.through, isDown) };
}

function dependence(through: Through, { loaded }: NodeView): { readonly text: string; readonly isDown: boolean } {
  const { client, routes, problem } = through;
  const endpoint = client === undefined ? through.endpoint : `${through.endpoint} of ${client}`;
  if (loaded === 'unknown') return { text: `hlb cannot send requests to ${endpoint} (${problem})`, isDown: true };
  if (routes.length === 0) return { text: `no API server answers at ${endpoint} (${problem})`, isDown: true };
  const servers = serversThrough(through);
  const holders = [...new Set(routes.flatMap((route) => route.holders))].join(', ');
  const text =
    loaded.size < servers.size
      ? `the endpoint ${endpoint} is an address of ${holders}`
      : `the endpoint ${endpoint} leads only to ${[...servers].join(', ')}`;
  return { text, isDown: false };
}

/** Says which nodes would lose the API at an endpoint that hlb does not manage; undefined if none would. */
export function endpointRefusal(
  nodes: readonly NodeView[],
  { view }: Observed,
  away: ReadonlySet<string>,
  least: number,
): { readonly message: string; readonly help: string } | undefined {
  const byText = new Map<string, string[]>();
  let isDown = false;
  let isLeftBehind = true;
  for (const node of nodes) {
    if (node.through === undefined || nodeMargin(node, view.healthy, away).keeps.length >= least) continue;
    const found = dependence(node.through, node);
    addTo(byText, found.text, node.name);
    isDown ||= found.isDown;
    isLeftBehind &&= node.through.client !== undefined;
  }
  if (byText.size === 0) return undefined;
  const ofEndpoint = isDown ? 'Repair the endpoint first. "hlb status" shows what each node reaches there' : moveHelp;
  const reasons = [...byText].map(([text, names]) => `on ${someOf(names)}, ${text}`).join('; ');
  return {
    message: `${away.size === 0 ? 'Nodes have too few API servers' : `Without ${[...away].join(', ')}, nodes would have too few API servers`}: ${reasons}`,
    help: isLeftBehind ? leftBehindHelp : ofEndpoint,
  };
}
