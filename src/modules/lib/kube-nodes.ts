import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { kubectlObject, kubectlQuery } from './kubectl.ts';

export interface ClusterNode {
  readonly name: string;
  /** RFC 3339 in UTC, so the order of the text is that of time. */
  readonly created: string;
  readonly ready: boolean;
  readonly addresses: readonly string[];
}

const nodeList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), creationTimestamp: z.string() }),
      status: z.object({
        addresses: z.array(z.object({ type: z.string(), address: z.string() })).default([]),
        conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]),
      }),
    }),
  ),
});

export const nodesQuery = (kubeconfig: string): CommandQuery =>
  kubectlQuery(kubeconfig, ['get', 'nodes', '--output=json']);

export function nodesOf(fact: CommandFact): Result<readonly ClusterNode[], string> {
  const list = kubectlObject(fact, nodeList);
  if (!list.ok) return list;
  if (list.value === undefined) return err('it printed nothing');
  return ok(
    list.value.items.map(({ metadata, status }) => ({
      name: metadata.name,
      created: metadata.creationTimestamp,
      ready: status.conditions.some((one) => one.type === 'Ready' && one.status === 'True'),
      addresses: status.addresses.filter((one) => one.type === 'InternalIP').map((one) => one.address),
    })),
  );
}
