import { z } from 'zod';
import { ok, type Result } from '../../core/result.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { kubectlList, kubectlQuery } from './kubectl.ts';
import { internalAddresses, isReady, NodeObject } from './node-object.ts';

export interface ClusterNode {
  readonly name: string;
  /** RFC 3339 in UTC, so the order of the text is that of time. */
  readonly created: string;
  readonly ready: boolean;
  readonly addresses: readonly string[];
}

export const nodesQuery = (kubeconfig: string): CommandQuery =>
  kubectlQuery(kubeconfig, ['get', 'nodes', '--output=json']);

export function nodesOf(fact: CommandFact): Result<readonly ClusterNode[], string> {
  const list = kubectlList(fact, z.object({ items: z.array(NodeObject) }));
  if (!list.ok) return list;
  return ok(
    list.value.items.map((node) => ({
      name: node.metadata.name,
      created: node.metadata.creationTimestamp ?? '',
      ready: isReady(node),
      addresses: internalAddresses(node),
    })),
  );
}
