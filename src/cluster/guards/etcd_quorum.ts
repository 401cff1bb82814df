import { z } from 'zod';
import { hostQueries } from './availability/cluster-view.ts';
import { needsDowntime, quorumOf, spareMembers } from '../etcd/quorum.ts';
import { defineGuard, type GuardVerdict, type Situation } from '../../modules/contract/guard.ts';
import { bool, int, withDefault } from '../../modules/contract/params.ts';
import { type Observed, observedCluster, takenMachines } from './cluster/observed.ts';
import { overCluster } from './cluster/over-cluster.ts';
import { downtimeHelp, refusal } from './cluster/refusal.ts';

const params = z.strictObject({
  accept_downtime: withDefault(bool(), false, 'Accept that etcd is down while one of only one or two members restarts'),
  accept_no_space: withDefault(bool(), false, 'Count members as healthy whose only problem is the alarm NOSPACE'),
  patience: withDefault(int({ min: 0 }), 60, 'Seconds to wait after a batch until the members are healthy again'),
});
type Params = z.output<typeof params>;

export default defineGuard({
  name: 'etcd_quorum',
  summary: 'Allows a batch only if etcd keeps its quorum without the members that the batch disrupts',
  examples: ['etcd_quorum', 'etcd_quorum:\n  accept_downtime: true'],
  params,
  ...overCluster<Params>({ ask: hostQueries, counts: ['etcd', 'node'], needsAll: () => false, judge: verdictOn }),
  working: (_, cluster, snapshot) => {
    const observed = observedCluster(cluster, snapshot);
    const etcd = observed.ok ? observed.value.view.etcd : undefined;
    if (etcd === undefined || etcd.kind === 'unknown') return [];
    return etcd.members.filter(({ healthy }) => healthy).map(({ name }) => `the etcd member ${name}`);
  },
});

function verdictOn(p: Params, situation: Situation, observed: Observed): GuardVerdict {
  const { etcd } = observed.view;
  if (etcd.kind === 'unknown') {
    return refusal(`No control plane says which members etcd has: ${etcd.reason}`, 'Make one of them reachable');
  }
  // etcdctl reports the alarm only of a member that has answered a linearizable read.
  const isOnlyFull = (problem = ''): boolean => p.accept_no_space && /^Active Alarm\(s\):( NOSPACE)+ *$/.test(problem);
  const members = etcd.members.map((one) => (isOnlyFull(one.problem) ? { ...one, healthy: true } : one));
  const isTaken = takenMachines(situation, ['etcd', 'node']);
  const away = new Set(members.filter((one) => isTaken(one.name, one.addresses)).map((one) => one.name));
  const quorum = quorumOf(members, away, { acceptDowntime: p.accept_downtime });
  const spare = spareMembers(members);
  const { voting, left } = quorum;
  const numbers = { voting, quorum: quorum.quorum, left, spare, away: [...away] };
  const sick = members.filter((one) => !one.healthy).map((one) => `${one.name} ${one.problem ?? 'not healthy'}`);
  const without = away.size === 0 ? '' : ` without ${[...away].join(', ')}`;
  const message = `${quorum.message}${without}${sick.length === 0 ? '' : ` (${sick.join(', ')})`}`;
  // If the batch makes no member unavailable, `quorum.safe` is always true. Before a rollout and after a batch, the
  // members must still form a quorum.
  const isLost = left < quorum.quorum && away.size === 0;
  if (quorum.safe && !isLost)
    return { verdict: 'pass', message, numbers, ...(left < quorum.quorum && { downtime: true }) };
  if (isLost) return { verdict: 'refuse', message, help: 'Bring the members of etcd back first', numbers };
  return { verdict: 'refuse', message, numbers, ...(needsDowntime(members, away) && { help: downtimeHelp }) };
}
