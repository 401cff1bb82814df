import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import { ClusterWork, type Plan } from '../../cluster/operations/plan.ts';
import type { Situation } from '../../cluster/operations/planner.ts';
import { planOperation } from '../../cluster/operations/planners.ts';
import { readerOf } from '../../cluster/operations/readings.ts';
import type { Judged } from '../../cluster/rules/judge.ts';
import { fromData, toJson } from '../../core/value.ts';
import type { RunContext } from '../../engine/context.ts';
import { settle } from '../../engine/controller/ask.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { holds } from '../../engine/task/conditions.ts';
import { scopeOfPlay } from '../../engine/variables/variables.ts';
import { valueOf } from '../../language/vars/value-of.ts';
import { bool } from '../../modules/contract/params.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import { createReadings } from './readings.ts';

/** The cluster as the gate has read it. */
export interface Surveyed {
  readonly hosts: readonly DescribedHost[];
  readonly judged: Judged;
}

/** Returns the variables of a play on the first host of a pattern, without announcing the play. */
async function scopeOn(run: RunContext, play: Play, pattern: string) {
  const { limit: _, ...options } = run.options;
  const quiet = { ...run, options: { ...options, emit: () => undefined } };
  const opened = await openPlay(quiet, {
    ...play,
    hosts: { kind: 'constant', value: pattern, at: play.at },
    varsPrompt: [],
  });
  const context = opened.ok ? opened.value?.context : undefined;
  const host = context?.hosts[0];
  return context && host && scopeOfPlay({ play: context, hosts: [host], size: 1 }, host);
}

/** Reports whether the condition of `import_playbook` skips a play. It may read what earlier plays have registered. */
async function isSkipped(run: RunContext, play: Play): Promise<boolean> {
  if (play.keywords.when.length === 0) return false;
  const scope = await scopeOn(run, play, clusterGroups.controlPlane);
  return scope !== undefined && (await holds(play.keywords.when, scope.env, scope.answers)).kind === 'false';
}

/** Returns the inputs of a playbook that are true. A context of its own keeps the host that reads them out of the recap. */
async function flagsOf(run: RunContext, play: Play): Promise<ReadonlySet<string>> {
  const own = { ...createRunContext(run.options), inventory: run.inventory, modelVariables: run.modelVariables };
  const scope = await scopeOn(own, play, clusterGroups.controlPlane);
  const flags = new Set<string>();
  if (scope === undefined) return flags;
  for (const name of play.declared?.inputs.keys() ?? []) {
    const read = await settle(() => valueOf(name, scope.env) ?? { kind: 'value', value: null }, scope.answers);
    if (read.kind === 'value' && bool().safeParse(toJson(read.value)).data === true) flags.add(name);
  }
  return flags;
}

/** Calls the planner of a play until it has all answers that it asks for. Returns undefined without a planner, or for a skipped import. */
export async function planOf(
  run: RunContext,
  play: Play,
  { hosts, judged }: Surveyed,
  follows: Situation['follows'],
): Promise<Plan | undefined> {
  const [planner, cluster] = [play.declared?.planner, hosts[0]?.cluster];
  if (planner === undefined || cluster === undefined || (await isSkipped(run, play))) return undefined;
  const flags = await flagsOf(run, play);
  const { limit, limitText, check, clock } = run.options;
  const readings = createReadings(run, hosts);
  const read = readerOf(cluster, readings.bind);
  const known = {
    cluster,
    hosts: hosts.map(({ node }) => node),
    selected: limit,
    limit: limitText,
    survey: judged,
    isDryRun: check,
  };
  for (;;) {
    const plan = planOperation(planner, { ...known, flags, follows, read, now: clock.now() / 1000 });
    if (!(await readings.fetch())) return plan;
  }
}

/** Gives the plays of a run `hlb_plan` and `hlb_visit`. */
export function setPlan(run: RunContext, { work, visits }: Plan): void {
  run.plan = {
    work: fromData(ClusterWork.parse({ ...work, hosts: visits.map(({ host }) => host) })),
    visits: new Map(visits.map((visit) => [visit.host, fromData(visit)])),
  };
}
