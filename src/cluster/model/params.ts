import { z } from 'zod';
import { occasions } from './machine/inputs.ts';
import { RuleNode } from './rule.ts';
import { ClusterState, unaskedCluster } from './snapshot.ts';
import { perObject } from '../../core/memo.ts';
import { choice, required, withDefault } from '../../modules/contract/params.ts';

/** Parameters whose values hlb computes. Nobody writes them by hand, so the reference and editors do not list their fields. */
export function computed<S extends z.ZodType>(schema: S) {
  // All hosts pass the same object, whose size may grow with their number.
  const shared = perObject((value: object) => schema.safeParse(value));
  return z.unknown().transform((value, context): z.output<S> => {
    const parsed = typeof value === 'object' && value !== null ? shared(value) : schema.safeParse(value);
    if (parsed.success) return parsed.data;
    for (const { message, path } of parsed.error.issues) context.addIssue({ code: 'custom', message, path: [...path] });
    return z.NEVER;
  });
}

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
export const answersOfHosts = <S extends z.ZodType>(state: S) => z.array(z.object({ node: RuleNode, state }));

export const occasionParam = () =>
  withDefault(
    choice(occasions),
    'doctor',
    'What follows: `join`, `upgrade` or other `maintenance` of nodes, or the report of `doctor` or `plan`',
  );
