import { z } from 'zod';

// A program in a pod reads the cluster's CA once, when it starts. So it must restart before the API servers use the new CA.

/** Changing this annotation of a pod template restarts the pods, and records that they know the CA. */
export const trustMark = 'hlb/trusted-ca';

const Metadata = z.object({
  name: z.string(),
  namespace: z.string(),
  labels: z.record(z.string(), z.string()).default({}),
  ownerReferences: z.array(z.object({ kind: z.string(), name: z.string() })).default([]),
});
const Source = z.object({ configMap: z.object({ name: z.string() }).exactOptional() });

export const Pods = z.object({
  items: z.array(
    z.object({
      metadata: Metadata,
      spec: z.object({
        volumes: z
          .array(Source.extend({ projected: z.object({ sources: z.array(Source) }).exactOptional() }))
          .default([]),
      }),
      status: z.object({ phase: z.string() }),
    }),
  ),
});
type Pod = z.output<typeof Pods>['items'][number];

const Strategy = z
  .object({ type: z.string(), rollingUpdate: z.object({ partition: z.int().default(0) }).exactOptional() })
  .exactOptional();
export const Controllers = z.object({
  items: z.array(
    z.object({
      kind: z.string(),
      metadata: Metadata,
      spec: z.object({
        paused: z.boolean().default(false),
        updateStrategy: Strategy,
        template: z.object({ metadata: z.object({ annotations: z.record(z.string(), z.string()).default({}) }) }),
      }),
    }),
  ),
});
type Controller = z.output<typeof Controllers>['items'][number];

export interface Workload {
  readonly namespace: string;
  /** As kubectl takes it, such as "deployment/coredns". */
  readonly object: string;
  /** The value of `trustMark`; empty without one. */
  readonly trusts: string;
}

export interface CaReaders {
  /** Those that hlb can restart, with kube-system first: the others need its network and DNS. */
  readonly workloads: readonly Workload[];
  /** The other pods that mount the CA, as namespace/name. */
  readonly left: readonly string[];
}

const mountsCa = ({ spec }: Pod): boolean =>
  spec.volumes
    .flatMap((volume) => volume.projected?.sources ?? [volume])
    .some(({ configMap }) => configMap?.name === 'kube-root-ca.crt');

/** "kubectl rollout status" succeeds although the pods below a partition stay. */
const replacesAllPods = ({ spec: { paused, updateStrategy } }: Controller): boolean =>
  !paused && updateStrategy?.type !== 'OnDelete' && (updateStrategy?.rollingUpdate?.partition ?? 0) === 0;

const keyOf = (namespace: string, kind: string, name: string): string => `${namespace} ${kind} ${name}`;

/** A ReplicaSet has the name of its Deployment, followed by the hash in the labels of its pods. */
function ownerOf({ metadata: { namespace, labels, ownerReferences } }: Pod): string {
  const [{ kind, name } = { kind: '', name: '' }] = ownerReferences;
  const suffix = `-${labels['pod-template-hash']}`;
  return kind === 'ReplicaSet' && name.endsWith(suffix)
    ? keyOf(namespace, 'Deployment', name.slice(0, -suffix.length))
    : keyOf(namespace, kind, name);
}

/** Divides the running pods that mount the CA into workloads that replace their pods, and the rest. */
export function caReaders(
  pods: readonly Pod[],
  controllers: readonly Controller[],
  keptNamespaces: readonly string[],
): CaReaders {
  const readers = pods.filter((pod) => pod.status.phase === 'Running' && mountsCa(pod));
  const owners = new Set(readers.map(ownerOf));
  const restarting = new Map(
    controllers
      .filter(replacesAllPods)
      .filter(({ metadata }) => !keptNamespaces.includes(metadata.namespace))
      .map((one) => [keyOf(one.metadata.namespace, one.kind, one.metadata.name), one] as const)
      .filter(([key]) => owners.has(key)),
  );
  return {
    workloads: [...restarting.values()]
      .map(({ kind, metadata: { namespace, name }, spec }) => ({
        namespace,
        object: `${kind.toLowerCase()}/${name}`,
        trusts: spec.template.metadata.annotations[trustMark] ?? '',
      }))
      .toSorted((one, other) => Number(other.namespace === 'kube-system') - Number(one.namespace === 'kube-system')),
    left: readers
      .filter((pod) => !restarting.has(ownerOf(pod)))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  };
}
