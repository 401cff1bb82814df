import type { JsonObject } from '../../../core/value.ts';
import type { Through } from '../../balancer/used-endpoint.ts';

/** The current state of one node's balancer. */
export interface NodeView {
  readonly name: string;
  /** The names of the servers that haproxy has loaded; `unknown` if the node did not answer. */
  readonly loaded: ReadonlySet<string> | 'unknown';
  /**
   * The names of the servers that haproxy reports as up. If present, a server counts only if it is healthy itself and
   * up on this node: a healthy server behind a broken network path does not help the node. Absent if haproxy was not
   * asked.
   */
  readonly up?: ReadonlySet<string>;
  /** Set if this is no balancer of hlb but another endpoint that the node uses. `loaded` has the servers that answer there. */
  readonly through?: Through;
}

/** The API servers that a node has left while some are unavailable. */
export interface NodeMargin {
  readonly node: string;
  /** The listed servers that are healthy, up (if the node was asked) and not disrupted. */
  readonly keeps: readonly string[];
  /** The number of servers in the node's list; `unknown` if the node did not answer. */
  readonly listed: number | 'unknown';
}

export interface MarginVerdict {
  readonly safe: boolean;
  readonly needs: number;
  /** The node with the fewest servers left; undefined if there are no nodes. */
  readonly weakest: NodeMargin | undefined;
  /** All nodes that would have too few servers. */
  readonly failing: readonly NodeMargin[];
}

/**
 * Applies the never-empty rule: a batch may disrupt API servers only if |loaded ∩ healthy \ taken| ≥ least for every
 * node of the cluster. A node that did not answer counts as having none.
 */
export function marginOf(
  nodes: readonly NodeView[],
  healthy: ReadonlySet<string>,
  taken: ReadonlySet<string>,
  least: number,
): MarginVerdict {
  const margins = nodes.map((node) => nodeMargin(node, healthy, taken));
  const failing = margins.filter((one) => one.keeps.length < least);
  const weakest = margins.reduce<NodeMargin | undefined>(
    (fewest, one) => (fewest === undefined || one.keeps.length < fewest.keeps.length ? one : fewest),
    undefined,
  );
  return { safe: failing.length === 0, needs: least, weakest, failing };
}

export function nodeMargin(node: NodeView, healthy: ReadonlySet<string>, taken: ReadonlySet<string>): NodeMargin {
  if (node.loaded === 'unknown') return { node: node.name, keeps: [], listed: 'unknown' };
  const { loaded, up = loaded } = node;
  const keeps = [...loaded].filter((server) => healthy.has(server) && up.has(server) && !taken.has(server));
  return { node: node.name, keeps, listed: loaded.size };
}

/** Describes the numbers of the verdict in a sentence. */
export function marginText(verdict: MarginVerdict, vip?: string): string {
  const { weakest, needs } = verdict;
  if (weakest === undefined) return 'no node has a balancer';
  const isShared = weakest.node === vip;
  if (weakest.listed === 'unknown')
    return `${isShared ? 'the shared address' : 'node'} ${weakest.node} cannot be asked and counts as having no live backend; ${needs} needed`;
  const names = weakest.keeps.length === 0 ? 'none' : weakest.keeps.join(', ');
  return `${isShared ? 'the shared address' : 'weakest node'} ${weakest.node} keeps ${weakest.keeps.length} of ${weakest.listed} backends (${names}), needs ${needs}`;
}

/** Returns the weakest node for JSON. */
export function weakestJson({ weakest }: Pick<MarginVerdict, 'weakest'>): JsonObject | null {
  if (weakest === undefined) return null;
  const { node, keeps, listed } = weakest;
  return { node, keeps: [...keeps], listed: listed === 'unknown' ? null : listed };
}
