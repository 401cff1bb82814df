import { isJsonObject, type Json, type JsonObject, valueAt } from '../../core/value.ts';
import { groupOf } from '../objects/kube-kinds.ts';
import { textAt } from '../objects/kube-objects.ts';
import type { ObjectId } from './ids.ts';

export function listAt(value: Json | undefined, ...path: readonly string[]): readonly JsonObject[] {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? found.filter(isJsonObject) : [];
}

const conditionOf = (object: JsonObject, ...types: readonly string[]): JsonObject | undefined =>
  listAt(object, 'status', 'conditions').find((one) => types.includes(textAt(one, 'type')));

const isTrue = (condition: JsonObject | undefined): boolean => textAt(condition, 'status') === 'True';
const causeIn = (state: Json | undefined): string =>
  [textAt(state, 'reason'), textAt(state, 'message')].filter(Boolean).join(': ');
const countAt = (object: JsonObject, ...path: readonly string[]): number => Number(textAt(object, ...path));

interface Pods {
  readonly wanted: number;
  readonly ready: number;
  readonly updated: number;
  readonly all: number;
}

function podsOf(workload: JsonObject): Pods {
  const status = (field: string): number => countAt(workload, 'status', field);
  const kind = textAt(workload, 'kind');
  const wanted = kind === 'DaemonSet' ? status('desiredNumberScheduled') : countAt(workload, 'spec', 'replicas');
  const [ready, updated, all] =
    kind === 'DaemonSet'
      ? [status('numberAvailable'), status('updatedNumberScheduled'), wanted]
      : [status('availableReplicas'), status('updatedReplicas'), status('replicas')];
  // With OnDelete or a partition, the controller does not replace all pods.
  const isByHand = textAt(workload, 'spec', 'updateStrategy', 'type') === 'OnDelete';
  const spared = isByHand ? wanted : countAt(workload, 'spec', 'updateStrategy', 'rollingUpdate', 'partition');
  return { wanted, ready, updated: updated + spared, all };
}

function workloadProblem(workload: JsonObject): string | undefined {
  if (countAt(workload, 'status', 'observedGeneration') < countAt(workload, 'metadata', 'generation'))
    return 'has not begun its rollout';
  const failure = conditionOf(workload, 'ReplicaFailure');
  const { wanted, ready, updated, all } = podsOf(workload);
  if (ready < wanted) return `has ${ready} of ${wanted} pods ready${isTrue(failure) ? `: ${causeIn(failure)}` : ''}`;
  return updated < wanted || all > wanted ? 'still has old pods' : undefined;
}

const isWorkload = ({ kind, apiVersion }: ObjectId): boolean =>
  groupOf(apiVersion) === 'apps' && ['Deployment', 'DaemonSet', 'StatefulSet'].includes(kind);

/** The condition that must be true, even before the API has added it. */
const awaited: Readonly<Record<string, string>> = { APIService: 'Available', Job: 'Complete' };

export const isWebhooks = ({ kind }: ObjectId): boolean => /^(Validating|Mutating)WebhookConfiguration$/.test(kind);

const isCustom = ({ apiVersion }: ObjectId): boolean =>
  /\./.test(groupOf(apiVersion)) && !groupOf(apiVersion).endsWith('.k8s.io');

/** Reports whether objects of this kind can be unready. A custom resource is unready if it says so in its condition `Ready`. */
export const canBeUnready = (id: ObjectId): boolean =>
  isWorkload(id) || isWebhooks(id) || id.kind in awaited || isCustom(id);

/** Says why an object is not ready, as the rest of a sentence about it. */
export function unreadiness(id: ObjectId, live: JsonObject): string | undefined {
  if (isWorkload(id)) return workloadProblem(live);
  if (!canBeUnready(id)) return undefined;
  if (isWebhooks(id)) {
    const lacksCa = strictWebhooksOf(live).some((one) => textAt(one, 'caBundle') === '');
    return lacksCa ? 'has no caBundle' : undefined;
  }
  const type = awaited[id.kind];
  const condition = conditionOf(live, type ?? 'Ready');
  if (isTrue(condition) || (condition ?? type) === undefined) return undefined;
  const cause = causeIn(condition ?? conditionOf(live, 'Failed'));
  return `is not ${(type ?? 'ready').toLowerCase()}${cause === '' ? '' : `: ${cause}`}`;
}

/** Returns the `clientConfig` of each webhook that a Service answers, and without which requests fail. */
export const strictWebhooksOf = (configuration: JsonObject): readonly Json[] =>
  listAt(configuration, 'webhooks').flatMap((one) =>
    one['failurePolicy'] !== 'Ignore' && valueAt(one, 'clientConfig', 'service') ? [one['clientConfig'] ?? null] : [],
  );

function containerProblem(container: JsonObject): string | undefined {
  const [waiting, ended] = [
    valueAt(container, 'state', 'waiting'),
    valueAt(container, 'state', 'terminated') ?? valueAt(container, 'lastState', 'terminated'),
  ];
  const code = textAt(ended, 'exitCode');
  const exit = code === '' || code === '0' ? [] : [`exit code ${code} (${textAt(ended, 'reason')})`];
  const isStarting = textAt(waiting, 'reason') === 'PodInitializing';
  if (container['ready'] === true || isStarting || (waiting === undefined && code === '0')) return undefined;
  const cause =
    [...(waiting === undefined ? [] : [causeIn(waiting)]), ...exit].join('; ') ||
    'it runs, but its probe has not passed';
  return `container ${textAt(container, 'name')}: ${cause}`;
}

/** Says why a pod is neither ready nor complete. */
export function podProblem(pod: JsonObject): string | undefined {
  if (isTrue(conditionOf(pod, 'Ready')) || textAt(pod, 'status', 'phase') === 'Succeeded') return undefined;
  const scheduled = conditionOf(pod, 'PodScheduled');
  if (scheduled !== undefined && !isTrue(scheduled)) return causeIn(scheduled);
  const containers = ['initContainerStatuses', 'containerStatuses'].flatMap((field) => listAt(pod, 'status', field));
  return containers.map(containerProblem).find(Boolean) ?? (causeIn(pod['status']) || textAt(pod, 'status', 'phase'));
}
