import type { JsonObject } from '../../../core/value.ts';
import { advised } from '../../model/advised.ts';
import { objectAt, textAt, titleOf } from '../../objects/kube-objects.ts';
import type { Find, ObjectId } from '../ids.ts';
import type { Ask } from '../inquiry.ts';
import { isWebhooks, listAt, podProblem, strictWebhooksOf, unreadiness } from '../readiness.ts';
import { askLive, askObjects, get } from './kubectl.ts';

export interface Unready {
  /** Such as "Deployment shop/web has 0 of 2 pods ready". */
  readonly text: string;
  /** Finds its pods. */
  readonly pods?: PodSelector;
}

interface PodSelector {
  readonly namespace: string;
  readonly selector: string;
}

export interface Service {
  readonly namespace: string;
  readonly name: string;
}

/** Returns the Services that have no ready pod. */
export function withoutBackends<S extends Service>(ask: Ask, services: readonly S[]): readonly S[] {
  const idOf = ({ namespace, name }: Service): ObjectId => ({ apiVersion: 'v1', kind: 'Endpoints', namespace, name });
  const live = askLive(ask, services.map(idOf))();
  return services.filter(
    (one) => !listAt(live(idOf(one)), 'subsets').some((subset) => listAt(subset, 'addresses').length > 0),
  );
}

function podsOf(workload: JsonObject): Pick<Unready, 'pods'> {
  const labels = objectAt(workload, 'spec', 'selector', 'matchLabels');
  const selector = Object.keys(labels)
    .map((key) => `${key}=${textAt(labels, key)}`)
    .join(',');
  return selector === '' ? {} : { pods: { namespace: textAt(workload, 'metadata', 'namespace'), selector } };
}

/** Returns the first object that is not ready. Workloads come first, because the others wait for them. */
export function firstUnready(ids: readonly ObjectId[], live: Find<JsonObject>): Unready | undefined {
  const all = ids.flatMap((id): readonly Unready[] => {
    const object = live(id);
    const problem = object && unreadiness(id, object);
    return object && problem ? [{ text: `${titleOf(object)} ${problem}`, ...podsOf(object) }] : [];
  });
  return all.find(({ pods }) => pods) ?? all[0];
}

/** A ready pod is a backend only a moment later, and until then its webhook rejects the objects of the next add-on. */
export function firstDeadWebhook(ask: Ask, ids: readonly ObjectId[], live: Find<JsonObject>): Unready | undefined {
  const services = ids
    .filter(isWebhooks)
    .flatMap((id) => strictWebhooksOf(live(id) ?? {}))
    .map((client) => ({ namespace: textAt(client, 'service', 'namespace'), name: textAt(client, 'service', 'name') }));
  const [dead] = withoutBackends(ask, services);
  return dead && { text: `the Service ${dead.namespace}/${dead.name} of its webhook has no ready pod` };
}

/** Returns the reason of the first pod that fails, and the command that shows more. */
export function failingPod(
  ask: Ask,
  pods: PodSelector | undefined,
): { readonly reason: string; readonly command: string } | undefined {
  if (pods === undefined) return undefined;
  const { namespace, selector } = pods;
  const all = askObjects(
    ask,
    'the pods',
    get('pods', `--namespace=${namespace}`, `--selector=${selector}`, '--output=json'),
  )();
  const pod = all.find((one) => textAt(one, 'metadata', 'deletionTimestamp') === '' && podProblem(one) !== undefined);
  if (pod === undefined) return undefined;
  const name = textAt(pod, 'metadata', 'name');
  return {
    reason: `pod ${name}: ${podProblem(pod)}`,
    command: advised`kubectl describe pod --namespace ${namespace} ${name}`,
  };
}

/** Completes the text with the reason of a pod. */
export function explained(ask: Ask, { text, pods }: Unready): { readonly reason: string; readonly command?: string } {
  const pod = failingPod(ask, pods);
  return pod === undefined ? { reason: text } : { ...pod, reason: `${text}; ${pod.reason}` };
}
