import { z } from 'zod';
import { attempt } from '../../../host/ask.ts';
import type { CommandFact } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, filledText, list, optional, withDefault } from '../../../modules/contract/params.ts';
import { readObjects } from '../../control-plane/host/kubeadm-objects.ts';
import { etcdQuery } from '../../etcd/etcd-status.ts';
import { storageOf, storageQuery } from '../../etcd/host/etcd-storage.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../model/certificate.ts';
import { type Answer, ClusterState, type DeadWebhook, notAsked, unanswered } from '../../model/snapshot.ts';
import { defineStep } from '../../model/step.ts';
import { clusterVersionOf, clusterVersionQuery } from '../../objects/cluster-version.ts';
import { kubectlQuery } from '../../objects/kubectl.ts';
import { kubeNodesOf, kubeNodesQuery } from '../../objects/node-states.ts';
import { type Ask, queriesOf, readWith, requiredWebhooks } from '../../workloads/host/workloads.ts';
import { readServices } from '../host/cluster-services.ts';
import { etcdOf, leadersOf, leasesQuery } from '../host/cluster-state.ts';

const parts = ['version', 'nodes', 'etcd', 'storage', 'leaders', 'webhooks', 'objects', 'services'] as const;
type Part = Exclude<(typeof parts)[number], 'webhooks' | 'objects' | 'services'>;

const params = z.strictObject({
  gather: withDefault(
    list(choice(parts)),
    ['version', 'nodes', 'etcd'],
    'What to ask for. `storage` needs an etcd of kubeadm',
  ),
  node_name: optional(filledText(), 'Ask only for this Node; by default for all'),
});
type Params = z.output<typeof params>;

const queryOf = (p: Params, part: Part) =>
  attempt(
    {
      version: clusterVersionQuery(adminKubeconfig),
      nodes: kubeNodesQuery(p.node_name),
      etcd: etcdQuery,
      storage: storageQuery,
      leaders: leasesQuery,
    }[part],
  );

function lacksService(ask: Ask, { namespace, service }: DeadWebhook): boolean {
  const words = ['get', `service/${service}`, `--namespace=${namespace}`, '--ignore-not-found', '--output=name'];
  return ask('the Service of a webhook', kubectlQuery(adminKubeconfig, words), ({ code, stdout }) => [
    code === 0 && stdout.trim() === '',
  ]).includes(true);
}

/** A webhook has no pods until its endpoints are read, so its Service is asked for only after that. */
function deadWebhooks(ask: Ask, seen: Seen): DeadWebhook[] {
  const dead = requiredWebhooks(ask).flatMap(({ pods, ...one }) => (pods.length === 0 ? one : []));
  if (!readWith(seen, requiredWebhooks).answered) return dead;
  return dead.map((one) => ({ ...one, ...(lacksService(ask, one) && { lacks_service: true }) }));
}

/** The parts whose later questions depend on earlier answers. `now` is in seconds. */
const readersOf = (seen: Seen, now: number) => ({
  webhooks: (ask: Ask) => deadWebhooks(ask, seen),
  objects: (ask: Ask) => readObjects(ask, certificateFingerprints(caText(seen.maybe(clusterCaQuery)))),
  services: (ask: Ask) => readServices(ask, now),
});

/** Does not fail if the API or etcd is silent: the rules that need the answer decide what that means. */
export default defineStep({
  name: 'cluster_info',
  summary: 'Reports the version, the Nodes and the members of etcd of a cluster, as this control plane sees them',
  params,
  returns: ClusterState,
  observe: (p, seen, _inputs, { now }) => [
    ...(p.gather.includes('objects') ? [clusterCaQuery] : []),
    ...p.gather.flatMap((part) =>
      part === 'webhooks' || part === 'objects' || part === 'services'
        ? queriesOf(seen, readersOf(seen, now)[part])
        : queryOf(p, part),
    ),
  ],
  result: (p, seen, _plan, _done, _inputs, { now }): ClusterState => {
    const read = <T>(part: Part, decode: (fact: CommandFact) => Answer<T>): Answer<T> => {
      if (!p.gather.includes(part)) return notAsked;
      const found = seen(queryOf(p, part));
      return found.answered ? decode(found.fact) : unanswered(found.reason);
    };
    const readers = readersOf(seen, now);
    return {
      version: read('version', clusterVersionOf),
      nodes: read('nodes', (fact) => kubeNodesOf(fact, p.node_name)),
      etcd: read('etcd', etcdOf),
      ...(p.gather.includes('storage') && { storage: read('storage', storageOf) }),
      ...(p.gather.includes('webhooks') && { webhooks: readWith(seen, readers.webhooks) }),
      ...(p.gather.includes('objects') && { objects: readWith(seen, readers.objects) }),
      ...(p.gather.includes('services') && { services: readWith(seen, readers.services) }),
      ...(p.gather.includes('leaders') && { leaders: read('leaders', (fact) => leadersOf(fact, now)) }),
    };
  },
});
