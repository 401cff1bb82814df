import { z } from 'zod';
import type { CommandFact } from '../../../host/observation.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { etcdLookOf } from '../../etcd/etcd-status.ts';
import { type Answer, answered, type Etcd, type Leaders, unanswered } from '../../model/snapshot.ts';
import { kubectlList, kubectlQuery } from '../../objects/kubectl.ts';

/** The questions to the API and to etcd, and what their answers mean. */

export const leasesQuery = kubectlQuery(adminKubeconfig, ['--namespace=kube-system', 'get', 'leases', '-o', 'json']);

const LeaseList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      spec: z.object({ renewTime: z.string().default(''), leaseDurationSeconds: z.int().default(15) }).prefault({}),
    }),
  ),
});

/** `now` is in seconds. */
export function leadersOf(fact: CommandFact, now: number): Answer<Leaders> {
  const list = kubectlList(fact, LeaseList);
  if (!list.ok) return unanswered(`kubectl did not list the leases: ${list.error}`);
  const leases = list.value.items
    .filter(({ metadata }) => ['kube-controller-manager', 'kube-scheduler'].includes(metadata.name))
    .map(({ metadata: { name }, spec }) => ({
      name,
      renewed_at: Date.parse(spec.renewTime) || 0,
      seconds: spec.leaseDurationSeconds,
    }));
  return answered({ now: Math.floor(now * 1000), leases });
}

/** Decodes the answer to `etcdQuery`. */
export function etcdOf(fact: CommandFact): Answer<Etcd> {
  const look = etcdLookOf(fact);
  if (look.kind === 'unknown') return unanswered(`etcd gave no answer: ${look.reason}`);
  const voters = look.members.filter(({ learner }) => !learner);
  return answered({
    members: look.members.map((one) => ({ ...one, addresses: [...one.addresses], problem: one.problem ?? '' })),
    voting: voters.length,
    healthy: voters.filter(({ healthy }) => healthy).length,
  });
}
