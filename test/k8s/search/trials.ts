import { setTimeout as sleep } from 'node:timers/promises';
import { addTo } from '../../../src/core/lists-by-key.ts';
import { messageOf } from '../../../src/core/result.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { log } from '../operator.ts';
import { type Fault, mentions } from './fault.ts';
import { recover, undo } from './health.ts';
import { type Finding, formatFinding, type Planner } from './plan.ts';
import type { Results } from './results.ts';

// Asks `hlb plan` about each fault. A plan takes seconds, so the faults of one folder or kind first share one. It decides a
// fault only if it is clean or names that fault. The others are tried again in smaller groups, and finally alone.

export interface Search {
  readonly cluster: Cluster;
  readonly hlb: Planner;
  /** hlb, and the baseline if there is one. */
  readonly planners: readonly Planner[];
  readonly results: Results;
}

/** kubelet reports a change within this time. */
const reactionMs = 10_000;

function groupsOf(faults: readonly Fault[], keyOf: (fault: Fault) => string): readonly (readonly Fault[])[] {
  const groups = new Map<string, Fault[]>();
  for (const fault of faults) addTo(groups, `${fault.action} ${keyOf(fault)}`, fault);
  return [...groups.values()];
}

/** Groups the faults of the same path on different hosts. */
const twinsOf = (faults: readonly Fault[]): readonly (readonly Fault[])[] =>
  groupsOf(faults, ({ host, subject, name }) => (host === undefined ? name : subject));

function split(group: readonly Fault[]): readonly (readonly Fault[])[] {
  const twins = twinsOf(group);
  if (twins.length === 1) return group.map((fault) => [fault]);
  const size = twins.length > 8 ? 4 : 1;
  return twins.flatMap((_, at) => (at % size === 0 ? [twins.slice(at, at + size).flat()] : []));
}

/** Returns the finding that this fault of the group has caused, if that is certain. */
function findingFor(fault: Fault, group: readonly Fault[], findings: readonly Finding[]): Finding | undefined {
  const own = findings.filter(({ host }) => (fault.host ?? host) === host);
  const naming = own.find(({ reason }) => mentions(reason, fault.subject));
  if (group.length === 1) return naming ?? findings[0];
  // If the same file is broken on each host, and each host has the same finding, that finding is about the file.
  const isOnAll = ({ reason }: Finding): boolean =>
    group.every(({ host }) => findings.some((one) => one.host === host && one.reason === reason));
  return naming ?? (twinsOf(group).length === 1 ? own.find(isOnAll) : undefined);
}

/** Returns the plans of all planners. If the first has not reported a lasting fault, all plan again after its effects. */
async function plansUnder(group: readonly Fault[], planners: readonly Planner[]) {
  const planAll = () => Promise.all(planners.map(async ({ name, plan }) => ({ name, ...(await plan()) })));
  const plans = await planAll();
  if (plans[0]?.verdict === 'reported' || !group.some(({ isLasting }) => isLasting)) return plans;
  await sleep(reactionMs);
  return planAll();
}

const pendingOf = ({ results }: Search, faults: readonly Fault[], name: Planner['name']): readonly Fault[] =>
  faults.filter((fault) => results.of(fault)[name] === undefined);

/** Applies the faults, records what the plans decide, and undoes them. */
async function tryGroup(search: Search, group: readonly Fault[]): Promise<void> {
  const { cluster, hlb, results } = search;
  const planners = search.planners.filter(({ name }) => pendingOf(search, group, name).length > 0);
  log(`=== ${group.map(({ name }) => name).join(', ')}`);
  try {
    for (const fault of group) await fault.apply();
    for (const { name, verdict, findings } of await plansUnder(group, planners)) {
      if (verdict === 'failed' && group.length > 1) continue;
      for (const fault of pendingOf(search, group, name)) {
        const finding = findingFor(fault, group, findings);
        const outcome = { verdict, finding: finding === undefined ? '' : formatFinding(finding), among: group.length };
        if (finding !== undefined || verdict === 'missed') results.record(fault, { [name]: outcome });
      }
    }
  } catch (error) {
    // The fault stays without a verdict, which fails the test at its end.
    log(`the fault could not be made: ${messageOf(error)}`);
  }
  await (group.some(({ isLasting }) => isLasting) ? recover(cluster, hlb) : undo(cluster, hlb));
}

async function decide(search: Search, faults: readonly Fault[], name: Planner['name']): Promise<void> {
  const group = pendingOf(search, faults, name);
  if (group.length === 0) return;
  await tryGroup(search, group);
  if (pendingOf(search, group, name).length < group.length) await decide(search, group, name);
  else if (group.length > 1) for (const part of split(group)) await decide(search, part, name);
}

/**
 * Gives every fault a verdict of one planner. The other plans at the same time, as long as it lacks a verdict too. The faults
 * with a lasting effect come last.
 */
export async function tryFaults(
  search: Search,
  faults: readonly Fault[],
  name: Planner['name'],
  isAlone: boolean,
): Promise<void> {
  const latent = faults.filter(({ isLasting }) => !isLasting);
  const groups = [...groupsOf(latent, ({ family }) => family), ...twinsOf(faults.filter(({ isLasting }) => isLasting))];
  for (const group of isAlone ? groups.flat().map((fault) => [fault]) : groups) await decide(search, group, name);
}
