import { z } from 'zod';

/** The fields of a Pod that matter for a drain. */
const Pod = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().default('default'),
    annotations: z.record(z.string(), z.string()).default({}),
    ownerReferences: z.array(z.looseObject({ kind: z.string(), controller: z.boolean().default(false) })).default([]),
  }),
  spec: z.looseObject({ volumes: z.array(z.looseObject({ emptyDir: z.unknown().optional() })).default([]) }),
  status: z.looseObject({ phase: z.string().default('') }).default({ phase: '' }),
});
type Pod = z.output<typeof Pod>;

export const PodList = z.looseObject({ items: z.array(Pod) });

export interface DrainOptions {
  readonly ignore_daemonsets: boolean;
  readonly delete_emptydir_data: boolean;
  readonly force: boolean;
}

/**
 * The effect of a drain on the pods of a node: the `evicted` pods, and in `blocked` the reasons why kubectl would
 * refuse.
 */
export interface DrainView {
  readonly evicted: readonly string[];
  readonly blocked: readonly string[];
}

/**
 * Applies the filters of `kubectl drain`: mirror pods of static pods stay; pods of daemon sets are ignored or refused;
 * running pods without a controller or with an emptyDir need the operator's consent.
 * https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
 */
export function drainView(pods: readonly Pod[], options: DrainOptions): DrainView {
  const evicted: string[] = [];
  const blocked: string[] = [];
  for (const pod of pods) {
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const controller = pod.metadata.ownerReferences.find((one) => one.controller);
    if (pod.metadata.annotations['kubernetes.io/config.mirror'] !== undefined) continue;
    const hasEnded = ['Succeeded', 'Failed'].includes(pod.status.phase);
    if (controller?.kind === 'DaemonSet' && !hasEnded) {
      if (!options.ignore_daemonsets) blocked.push(`${name} belongs to a daemon set (ignore_daemonsets)`);
      continue;
    }
    if (controller === undefined && !hasEnded && !options.force) blocked.push(`${name} has no controller (force)`);
    if (pod.spec.volumes.some((one) => one.emptyDir !== undefined) && !hasEnded && !options.delete_emptydir_data)
      blocked.push(`${name} has local data (delete_emptydir_data)`);
    evicted.push(name);
  }
  return { evicted, blocked };
}
