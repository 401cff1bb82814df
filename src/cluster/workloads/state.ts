import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import { recordPrefix } from '../model/labels-and-taints.ts';

/** Repels pods from the nodes that a run has yet to drain. */
export const pendingTaint = `${recordPrefix}pending-drain`;
/** Holds the `pod-template-hash` of a pod that serves until its replacement is ready. */
export const surgeLabel = `${recordPrefix}surge`;
/** "true" or "false" on a Deployment overrides the setting `drain_surge`. */
export const surgeAnnotation = 'hlb/surge';

export const text = z.string().default('');
export const names = z.array(z.string()).default([]);

export const Labels = z.record(z.string(), z.string());
type Labels = Readonly<z.output<typeof Labels>>;

const Expressions = z.array(z.object({ key: z.string(), operator: z.string(), values: names })).default([]);
export const Selector = z.object({ matchLabels: Labels.default({}), matchExpressions: Expressions });
export type Selector = z.output<typeof Selector>;

/** A node must match one of the terms, if there are any. */
export const NodeTerms = z.array(z.object({ matchExpressions: Expressions, matchFields: Expressions })).default([]);
export type NodeTerms = z.output<typeof NodeTerms>;

/** A required term of a pod affinity or anti-affinity. The API server has merged its `matchLabelKeys` into the selector. */
export const AffinityTerm = z.object({
  topologyKey: z.string(),
  labelSelector: Selector.optional(),
  namespaces: names,
  namespaceSelector: Selector.optional(),
});
export type AffinityTerm = z.output<typeof AffinityTerm>;

export const Spread = z.object({
  topologyKey: z.string(),
  whenUnsatisfiable: z.string(),
  maxSkew: z.int(),
  minDomains: z.int().default(1),
  labelSelector: Selector.optional(),
  matchLabelKeys: names,
  nodeAffinityPolicy: z.string().default('Honor'),
  nodeTaintsPolicy: z.string().default('Ignore'),
});
export type Spread = z.output<typeof Spread>;

export const Toleration = z.object({
  key: text,
  operator: text,
  value: text,
  effect: text,
  tolerationSeconds: z.number().optional(),
});

/** A pod that has not ended, or whose deletion has not. */
export interface Pod {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** Empty until it is scheduled. */
  readonly node: string;
  readonly labels: Labels;
  /** Its Deployment, or else its controller. That of a static pod is its Node. */
  readonly owner: { readonly kind: string; readonly name: string } | undefined;
  /** Whether it runs to completion, as the pod of a Job or of a workflow. */
  readonly isBatch: boolean;
  readonly priority: number;
  readonly hasEmptyDir: boolean;
  /** The init containers that keep running beside the others. */
  readonly sidecarNames: readonly string[];
  readonly claims: readonly string[];
  /** In seconds since the epoch; undefined if it is not ready, or is being deleted. */
  readonly readySince: number | undefined;
  /** The end of the grace period of a deleted pod. */
  readonly endsAt: number | undefined;
  readonly graceSeconds: number;
  readonly finalizers: readonly string[];
  readonly isPending: boolean;
  readonly isUnschedulable: boolean;
  /** Why it is not ready. */
  readonly problem: string;
  readonly requests: Readonly<Record<string, number>>;
  readonly nodeSelector: Labels;
  readonly nodeTerms: NodeTerms;
  readonly tolerations: readonly Readonly<z.output<typeof Toleration>>[];
  /** Only the topology spread constraints with DoNotSchedule. */
  readonly spread: readonly Spread[];
  readonly affinity: readonly AffinityTerm[];
  readonly antiAffinity: readonly AffinityTerm[];
  /** Such as "80/TCP". */
  readonly hostPorts: readonly string[];
  readonly scheduler: string;
  readonly hasDeviceClaims: boolean;
}

const number = z.int().default(0);
export const Budget = z
  .object({
    metadata: z.object({ namespace: z.string(), name: z.string() }),
    spec: z.object({
      selector: Selector.nullish(),
      unhealthyPodEvictionPolicy: z.string().optional(),
    }),
    status: z
      .object({ disruptionsAllowed: number, currentHealthy: number, desiredHealthy: number, expectedPods: number })
      .prefault({}),
  })
  .transform(({ metadata, spec, status }) => ({
    ...metadata,
    /** Null selects no pod, and an empty selector all pods of the namespace. */
    selector: spec.selector ?? null,
    evictsUnhealthy: spec.unhealthyPodEvictionPolicy === 'AlwaysAllow',
    allowed: status.disruptionsAllowed,
    healthy: status.currentHealthy,
    needed: status.desiredHealthy,
    expected: status.expectedPods,
  }));
export type Budget = z.output<typeof Budget>;

/** A Deployment, a ReplicaSet or a StatefulSet. */
export const Controller = z
  .object({
    kind: z.string(),
    metadata: z.object({ namespace: text, name: text, uid: text, annotations: Labels.default({}) }),
    spec: z.object({
      replicas: number,
      podManagementPolicy: text,
      selector: Selector,
      strategy: z.object({ type: text }).optional(),
    }),
  })
  .transform(({ kind, metadata, spec }) => ({
    id: `${kind}/${titleOf(metadata)}`,
    uid: metadata.uid,
    replicas: spec.replicas,
    matchLabels: spec.selector.matchLabels,
    /** Whether it creates a pod only when those with lower ordinals are ready. */
    isOrdered: spec.podManagementPolicy === 'OrderedReady',
    recreates: spec.strategy?.type === 'Recreate',
    surge: metadata.annotations[surgeAnnotation],
  }));
export type Controller = z.output<typeof Controller>;

export const Reference = z.object({ namespace: text, name: text });
export const Volume = z
  .object({
    spec: z.object({
      claimRef: Reference.prefault({}),
      accessModes: names,
      nodeAffinity: z.object({ required: z.object({ nodeSelectorTerms: NodeTerms }) }).optional(),
    }),
  })
  .transform(({ spec }) => ({
    claim: titleOf(spec.claimRef),
    isShared: spec.accessModes.some((mode) => mode.endsWith('Many')),
    nodeTerms: spec.nodeAffinity?.required.nodeSelectorTerms ?? [],
  }));
export type Volume = z.output<typeof Volume>;

/** What the plan of a run has announced. Workloads are named as by `idOf`. */
export const Announced = z.object({
  /** Identifies the plan by its time, in seconds since the epoch. */
  at: z.number().default(0),
  nodes: names,
  /** The workloads that lose ready pods, with the number that they keep. 0 is an interruption. */
  keeps: z.record(z.string(), z.int()).default({}),
  /** No two of these nodes may be in one batch. */
  apart: names,
  surged: names,
  /** By pod, the claims of its volumes that only a removed node can mount. Both are named as by `titleOf`. */
  volumes: z.record(z.string(), names).default({}),
});
export type Announced = z.output<typeof Announced>;

/** The cluster stores this during a run, so that the next run does not take a starting workload for a broken one. */
export const Progress = z.object({
  plan: z.number().default(0),
  /** The nodes that have `pendingTaint`. */
  pending: names,
  /** By workload, the number of pods that must be ready again. */
  owed: z.record(z.string(), z.int()).default({}),
  /** The workloads whose replacements were seen ready. */
  moved: names,
  /** The workloads that the run has not waited for, with the number of ready pods that they had, and why one is missing. */
  unready: z.record(z.string(), z.object({ owed: z.int(), reason: z.string() })).default({}),
  downSince: z.record(z.string(), z.number()).default({}),
  downSeconds: z.record(z.string(), z.number()).default({}),
  /** The Jobs that have lost a pod, and the pods without a controller that were deleted. */
  jobs: names,
  unmanaged: names,
  /** The claims whose volumes have left with their node, each with the workload of its pod; empty if that has none. */
  volumes: z.record(z.string(), z.string()).default({}),
});
export type Progress = z.output<typeof Progress>;

export interface WorkloadState {
  readonly pods: readonly Pod[];
  readonly controllers: readonly Controller[];
  readonly budgets: readonly Budget[];
  /** The webhooks without which no pod is admitted, with their ready pods as namespace/name. */
  readonly webhooks: readonly { readonly name: string; readonly pods: readonly string[] }[];
  /** The entries of `maintenance_conditions` that do not hold, one sentence each. */
  readonly unmet: readonly string[];
  readonly progress: Progress;
}

export interface Workload {
  readonly id: string;
  /** As namespace/name. */
  readonly title: string;
  readonly controller: Controller | undefined;
  readonly replicas: number;
  readonly pods: readonly Pod[];
  readonly ready: readonly Pod[];
}

export const titleOf = ({ namespace, name }: Pick<Pod, 'namespace' | 'name'>): string => `${namespace}/${name}`;
export const titleOfId = (id: string): string => id.slice(id.indexOf('/') + 1);
export const isReady = (pod: Pod): boolean => pod.readySince !== undefined;
export const isSurging = (pod: Pod): boolean => surgeLabel in pod.labels;
export const isEvictable = ({ owner }: Pod): boolean => owner?.kind !== 'Node' && owner?.kind !== 'DaemonSet';

/** Returns the workload of a pod as Kind/namespace/name; undefined if nothing has to replace the pod. */
export function idOf(pod: Pod): string | undefined {
  const { owner, namespace } = pod;
  return owner && isEvictable(pod) && !pod.isBatch ? `${owner.kind}/${namespace}/${owner.name}` : undefined;
}

export function workloadsIn({ pods, controllers, progress }: WorkloadState): ReadonlyMap<string, Workload> {
  const known = new Map(controllers.map((one) => [one.id, one]));
  const byId = new Map<string, Pod[]>(controllers.map(({ id }) => [id, []]));
  for (const pod of pods) {
    const id = idOf(pod);
    if (id !== undefined) addTo(byId, id, pod);
  }
  return new Map(
    [...byId].map(([id, own]) => {
      const controller = known.get(id);
      // Only a custom controller itself knows how many pods it wants.
      const replicas = controller?.replicas ?? Math.max(own.length, progress.owed[id] ?? 0);
      return [id, { id, title: titleOfId(id), controller, replicas, pods: own, ready: own.filter(isReady) }];
    }),
  );
}

/** The pods that a drain keeps ready. They hold a quorum of three or five, and bound the load on each. */
export const halfOf = (ready: number): number => Math.ceil(ready / 2);

export function selects({ matchLabels = {}, matchExpressions = [] }: Partial<Selector>, labels: Labels): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
      const isListed = value !== undefined && values.includes(value);
      return {
        In: isListed,
        NotIn: !isListed,
        Exists: value !== undefined,
        DoesNotExist: value === undefined,
        Gt: Number(value) > Number(values[0]),
        Lt: Number(value) < Number(values[0]),
      }[operator];
    })
  );
}

export const budgetsOf = (pod: Pod, budgets: readonly Budget[]): readonly Budget[] =>
  budgets.filter(({ namespace, selector }) => namespace === pod.namespace && selector && selects(selector, pod.labels));

/** https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/ */
export function amountOf(quantity: string): number {
  const [, digits, prefix = '', binary] = /^(.*\d\.?)([numkKMGTPE])(i)?$/.exec(quantity) ?? [];
  if (digits === undefined) return Number(quantity);
  return Number(digits) * (binary ? 1024 : 1000) ** ('num kMGTPE'.indexOf(prefix.replace('K', 'k')) - 3);
}
