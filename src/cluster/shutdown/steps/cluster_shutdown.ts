import { z } from 'zod';
import type { Plan, Stage } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { bool, choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { defineStep } from '../../model/step.ts';
import { kubectlRun, storeRecord } from '../../objects/kubectl.ts';
import { type Ask, controllersAt, podsAt, queriesOf, readWith } from '../../workloads/host/workloads.ts';
import { nodesAt, readPods, recordAt } from '../host/objects.ts';
import { awaitedNodes, awaitedWorkloads, recordName, recordOf, StartedHost } from '../record.ts';
import { orderByNode } from '../rounds.ts';

const params = z.strictObject({
  state: required(
    choice(['recorded', 'nodes_ready', 'workloads_ready']),
    '`recorded` notes what is ready, and returns the order of the pods. The others wait until it is ready again, and `workloads_ready` then removes the record',
  ),
  continues: withDefault(bool(), false, 'With `recorded`: whether an interrupted shutdown may have left a record'),
  hosts: withDefault(computed(z.array(StartedHost)), [], 'The hosts that have returned, as `node_shutdown` lists them'),
  cluster: clusterParam(ClusterModel.pick({ return_seconds: true, timeout_factor: true })),
});
type Params = z.output<typeof params>;

const readBefore = (p: Params) => (ask: Ask) => {
  const { pods, storage } = readPods(ask);
  const record = recordOf(nodesAt(ask), pods, p.continues ? recordAt(ask) : undefined);
  return { record, rounds: orderByNode(pods, storage) };
};

/** Lists what has not returned yet; undefined if the cluster has no record. */
const readAwaited = (p: Params) => (ask: Ask) => {
  const record = recordAt(ask);
  if (record === undefined) return undefined;
  return p.state === 'nodes_ready'
    ? awaitedNodes(record, nodesAt(ask), p.hosts)
    : awaitedWorkloads(record, { pods: podsAt(ask, {}), controllers: controllersAt(ask) }, p.hosts);
};

const recordDeleted = kubectlRun(adminKubeconfig, ['--namespace=kube-system', 'delete', 'configmap', recordName], {
  summary: 'remove the record of the shutdown',
});

function timedOut(p: Params, seconds: number, awaited: readonly string[]): Plan {
  const [what, help] =
    p.state === 'nodes_ready'
      ? [
          'all nodes',
          'The scheduler and the controller manager stay stopped. "hlb plan" shows what is broken. Then run "hlb start" again, or add "--allow host/unreachable=HOST" to go on without a node',
        ]
      : ['the workloads that were ready before the shutdown', 'The cluster runs. "hlb start" waits for them again'];
  const lines = [...awaited.slice(0, 20), ...(awaited.length > 20 ? [`${awaited.length - 20} more`] : [])];
  return refuse([`Expected ${what} to be ready within ${seconds} s, found:`, ...lines].join('\n- '), { help });
}

/** The balancers need a moment to notice the API servers, so a failed read only waits. */
function polling(p: Params, began: number): Stage {
  const seconds = p.cluster.return_seconds * p.cluster.timeout_factor;
  return {
    observe: (seen) => queriesOf(seen, readAwaited(p)),
    plan: (seen, { now } = { now: began, outcomes: [] }) => {
      const found = readWith(seen, readAwaited(p));
      const awaited = found.answered ? found.value : [found.reason];
      if (awaited === undefined) return plan([]);
      const [waitsFor] = awaited;
      if (waitsFor === undefined) return plan(p.state === 'workloads_ready' ? [recordDeleted] : []);
      return now > began + seconds ? timedOut(p, seconds, awaited) : staged([], { ...polling(p, began), waitsFor });
    },
  };
}

/** Run it once, on a control plane. */
export default defineStep({
  name: 'cluster_shutdown',
  summary: 'Records which nodes and workloads are ready before a shutdown, and waits for them after the start',
  params,
  returns: z.object({
    rounds: z
      .record(z.string(), z.record(z.string(), z.array(z.string())))
      .optional()
      .meta({ description: 'With `recorded`: by Node, the uids of the pods of each round, and its `sidecars`' }),
  }),
  convergence: (p) => (p.state === 'recorded' ? 'always' : 'converges'),
  observe: (p, seen) => (p.state === 'recorded' ? queriesOf(seen, readBefore(p)) : []),
  plan: (p, seen, _inputs, { now }) => {
    if (p.state !== 'recorded') return staged([], polling(p, now));
    const found = readWith(seen, readBefore(p));
    return found.answered
      ? plan([storeRecord(recordName, { record: JSON.stringify(found.value.record) })])
      : refuse(found.reason);
  },
  result: (p, seen) => {
    const found = p.state === 'recorded' ? readWith(seen, readBefore(p)) : undefined;
    return found?.answered ? { rounds: found.value.rounds } : {};
  },
});
