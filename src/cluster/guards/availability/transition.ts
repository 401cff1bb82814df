import { type MarginVerdict, marginOf, type NodeView } from './margin.ts';

/** One change of the server list of one node. */
export interface LoadStep {
  readonly phase: 'expand' | 'contract';
  readonly node: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export interface Situation {
  readonly nodes: readonly NodeView[];
  /** The servers that every node must list at the end. */
  readonly desired: readonly string[];
  /** The API servers that return 200 at their own /readyz. */
  readonly healthy: ReadonlySet<string>;
  /** The number of live backends that every node must have at all times. */
  readonly least: number;
}

export type Transition =
  /** All expand steps come first and must be verified on every node before the first contract step. */
  | { readonly kind: 'steps'; readonly steps: readonly LoadStep[] }
  | { readonly kind: 'refused'; readonly reason: 'empty' | 'unknown' | 'dead'; readonly nodes: readonly string[] };

/**
 * Plans the steps from any server lists to the desired one, so that every node always has a live backend: every node
 * loads the union of old and new servers, verified, before an old server is removed.
 */
export function transitionOf(situation: Situation): Transition {
  const { nodes, healthy, least } = situation;
  const desired = [...new Set(situation.desired)];
  const all = nodes.map((node) => node.name);
  if (desired.length === 0) return { kind: 'refused', reason: 'empty', nodes: all };
  const unknown = nodes.filter((node) => node.loaded === 'unknown').map((node) => node.name);
  if (unknown.length > 0) return { kind: 'refused', reason: 'unknown', nodes: unknown };
  const alive = desired.filter((server) => healthy.has(server));
  if (alive.length < least) return { kind: 'refused', reason: 'dead', nodes: all };
  const expansions = nodes.flatMap((node): LoadStep[] => {
    const { from, union } = listsOf(node, desired);
    return from.length === union.length ? [] : [{ phase: 'expand', node: node.name, from, to: union }];
  });
  const contractions = nodes.flatMap((node): LoadStep[] => {
    const { union } = listsOf(node, desired);
    return union.length === desired.length ? [] : [{ phase: 'contract', node: node.name, from: union, to: desired }];
  });
  return { kind: 'steps', steps: [...expansions, ...contractions] };
}

/**
 * Decides whether a step is safe now. Call it immediately before the step with fresh states of the node and all API
 * servers, because they may have changed since planning. Before a contraction, a server counts only if it is up on the
 * node.
 */
export function mayLoad(step: LoadStep, node: NodeView, healthy: ReadonlySet<string>, least: number): MarginVerdict {
  const loaded = node.loaded === 'unknown' ? node.loaded : new Set(step.to);
  const { name, up } = node;
  const view = step.phase === 'contract' && up !== undefined ? { name, loaded, up } : { name, loaded };
  return marginOf([view], healthy, new Set(), least);
}

/**
 * Returns the step that reverts a load. It removes servers like a contraction and needs the same check by `mayLoad`,
 * because the servers of the former list may have failed since.
 */
export function undoOf(step: LoadStep): LoadStep {
  return { phase: 'contract', node: step.node, from: step.to, to: step.from };
}

function listsOf(node: NodeView, desired: readonly string[]) {
  const from = node.loaded === 'unknown' ? [] : [...node.loaded];
  return { from, union: [...new Set([...from, ...desired])] };
}
