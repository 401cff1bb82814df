/** What a batch does to the paths between nodes and API servers. */
export interface Reach {
  /** The API servers that the batch makes unavailable. */
  readonly taken: ReadonlySet<string>;
  /** Whether it loads lists of a change in which no server may leave a list before all nodes have the new ones. */
  readonly ordersLists: boolean;
}

/**
 * Decides whose balancers a verdict needs. The margin of a node depends only on its own list and on the API servers, so a
 * batch that takes no API server can lower only the margins of the nodes that it works on.
 */
export function nodesToAsk({ taken, ordersLists }: Reach): 'all' | 'batch' {
  return taken.size > 0 || ordersLists ? 'all' : 'batch';
}
