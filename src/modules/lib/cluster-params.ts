import { z } from 'zod';
import { RuleNode } from '../../cluster/rules/rule.ts';
import { ClusterState, unaskedCluster } from '../../cluster/state.ts';
import { required } from '../../module/params.ts';

/** Parameters whose values hlb computes. Nobody writes them by hand, so the reference and editors do not list their fields. */
const computed = <S extends z.ZodType>(schema: S) => z.unknown().pipe(schema);

export const clusterParam = <S extends z.ZodType>(fields: S) =>
  required(computed(fields), 'The cluster as the inventory describes it', { variable: 'hlb_cluster' });

export const nodeParam = <S extends z.ZodType>(fields: S) =>
  required(computed(fields), 'The host as the inventory describes it', { variable: 'hlb_node' });

const Skipped = z.object({ skipped: z.literal(true) }).transform(() => unaskedCluster);

/** Counts as not asked if it is left out, or if its task was skipped. */
export const apiParam = (description: string) =>
  required(
    computed(z.union([ClusterState, Skipped]))
      .optional()
      .transform((api) => api ?? unaskedCluster),
    description,
  );

/** One entry for each host: `node` is its `hlb_node`, and `state` what it has answered. */
export const hostsParam = <S extends z.ZodType>(state: S, description: string) =>
  required(computed(z.array(z.object({ node: RuleNode, state }))), description);
