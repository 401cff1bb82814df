import { z } from 'zod';
import type { Plan } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { kubectlList, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';

const params = z.strictObject({
  state: required(
    choice(['spread', 'settled']),
    '`spread` deletes one of two pods that share a node. `settled` waits until it is gone, and its replacement is ready',
  ),
});

const inSystem = '--namespace=kube-system';
const podsQuery = kubectlQuery(adminKubeconfig, ['get', 'pods', inSystem, '--selector=k8s-app=kube-dns', '-o', 'json']);

const Pod = z.object({
  metadata: z.object({ name: z.string(), deletionTimestamp: z.string().optional() }),
  spec: z.object({ nodeName: z.string().optional() }),
  status: z.object({ containerStatuses: z.array(z.object({ ready: z.boolean() })).optional() }),
});
type Pod = z.output<typeof Pod>;
const PodList = z.object({ items: z.array(Pod) });

const isLeaving = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined;

/** Both pods start on the first node that is ready. Their anti-affinity sends the replacement of one to a different node. */
function spreading(pods: readonly Pod[]): Plan {
  const [first, second, ...more] = pods.filter((pod) => !isLeaving(pod));
  if (first?.spec.nodeName === undefined || first.spec.nodeName !== second?.spec.nodeName || more.length > 0)
    return plan([], { why: 'CoreDNS does not have two pods on one node' });
  const { name } = (first.status.containerStatuses?.[0]?.ready === true ? second : first).metadata;
  const words = ['delete', `pod/${name}`, inSystem, '--wait=false', '--ignore-not-found'];
  return plan([kubectlRun(adminKubeconfig, words, { summary: `move the pod ${name} to another node` })]);
}

/** After the time limit the run goes on, since the other pod serves. */
function settling(pods: readonly Pod[]): Plan {
  const waiting = (summary: string, ...words: readonly string[]) =>
    kubectlRun(adminKubeconfig, [...words, inSystem, '--timeout=60s'], {
      summary,
      timeoutMs: 120_000,
      allowed: 'any',
      quiet: true,
    });
  const leaving = pods.filter(isLeaving).map(({ metadata }) => `pod/${metadata.name}`);
  return plan([
    ...(leaving.length === 0 ? [] : [waiting('wait until the old pods are gone', 'wait', '--for=delete', ...leaving)]),
    waiting('wait until CoreDNS is ready', 'rollout', 'status', 'deployment/coredns'),
  ]);
}

export default defineStep({
  name: 'coredns_pods',
  summary: 'Spreads the two pods of CoreDNS in a new cluster over two nodes',
  params,
  convergence: () => 'converges',
  observe: () => [podsQuery],
  plan: ({ state }, seen) => {
    const pods = kubectlList(seen(podsQuery), PodList);
    if (!pods.ok)
      return refuse(`kubectl did not list the pods of CoreDNS: ${pods.error}`, { help: 'See "hlb status"' });
    return state === 'spread' ? spreading(pods.value.items) : settling(pods.value.items);
  },
  disrupts: () => ['nothing'],
});
