import type { z } from 'zod';
import { judgeMachines } from '../machine/rules/judge.ts';
import { type Finding, isRefusal, obstacle, onHost, type Work } from '../model/finding.ts';
import type { NodeModel } from '../model/settings/model.ts';
import type { Answer, NodeState } from '../model/snapshot.ts';
import type { Afterwards } from '../workloads/impact.ts';
import { judgeDisruption, questionsFor } from './disruption.ts';
import { pacingLines } from './pacing.ts';
import { emptyPlan, type Plan, Visit } from './plan.ts';
import type { Situation } from './planner.ts';

// The parts that planners share. A planner says what each node needs, and `planRollout` does the rest.

/** What an operation would do on one node, and what forbids that. */
export interface NodeWork extends Omit<z.input<typeof Visit>, 'host' | 'zone'> {
  readonly findings?: readonly Work[];
}

/** The work of an operation that drains and stops the node, if it is due. */
export const wholeNode = (due: boolean): NodeWork => ({ due, evicts: due, stops_api: due, stops_etcd: due });

/**
 * A missing answer forbids the operation, since it could hide an obstacle. An answer that is only not fetched yet takes this
 * way too, but hlb then discards the plan and calls the planner again.
 */
export const noAnswer = (reason: string): Work => obstacle('host/unreadable', reason);

export const noAnswerFrom = ({ name }: NodeModel, { reason }: { readonly reason: string }): Finding[] =>
  onHost(name, [noAnswer(reason)]);

/** Returns the findings of a reading. */
export const findingsIn = (answer: Answer<readonly Work[]>): readonly Work[] =>
  answer.answered ? answer.value : [noAnswer(answer.reason)];

export interface Rollout {
  /** In the order of their batches. Keep a node without work among them, so that it can return to service. */
  readonly nodes: readonly NodeModel[];
  /** Called for each node that has answered the survey. */
  readonly workOn: (node: NodeModel, state: NodeState) => NodeWork;
  /** What else forbids the operation. */
  readonly findings?: readonly Finding[];
  /** The versions of an upgrade. */
  readonly steps?: readonly string[];
}

const isOutOfService = ({ survey }: Situation, { name }: NodeModel): boolean =>
  survey.hosts[name]?.out_of_service === true;

/** A rollout also visits a node without work if an interrupted run has left it out of service. */
export const isVisited = (situation: Situation, node: NodeModel, work: Pick<NodeWork, 'due'>): boolean =>
  work.due === true || isOutOfService(situation, node);

/** Plans a guarded rollout: the visits of its nodes, and the obstacles of the hosts, the API and the workloads. */
export function planRollout(situation: Situation, { nodes, workOn, findings = [], steps = [] }: Rollout): Plan {
  const planned = nodes.map((node) => planNode(situation, node, workOn));
  const visited = planned.filter(({ node, visit }) => isVisited(situation, node, visit));
  const hasBegun = situation.follows === 'step' || nodes.some((node) => isOutOfService(situation, node));
  const plan = planDisruption(situation, visited, { steps, hasBegun });
  const needsBalancers = visited.some(({ visit }) => visit.evicts || visit.stops_api || visit.stops_etcd);
  const ofNodes = planned.flatMap(({ node, found }) =>
    onHost(node.name, [...hostObstacles(situation, node, needsBalancers), ...found]),
  );
  const all = [...findings, ...ofNodes, ...plan.findings];
  const pacing = pacingLines(
    situation.cluster,
    visited.map(({ node }) => node),
    Math.max(1, steps.length),
  );
  return {
    ...plan,
    findings: [...leftStopped(situation, nodes, all), ...all],
    report: [...plan.report, ...pacing],
    impact: [...plan.impact, ...pacing],
  };
}

function planNode({ survey, read }: Situation, node: NodeModel, workOn: Rollout['workOn']) {
  const { state, zone } = survey.hosts[node.name] ?? {};
  const { findings = [], ...work } = state === undefined ? {} : workOn(node, state);
  const ofWorker = node.is_control_plane ? {} : { stops_api: false, stops_etcd: false };
  const visit = Visit.parse({ ...work, ...ofWorker, host: node.name, zone });
  const ofKubelet = visit.evicts || visit.restarts_kubelet ? findingsIn(read.kubeletObstacles(node)) : [];
  return { node, visit, found: [...findings, ...ofKubelet] };
}

function hostObstacles(
  { survey }: Situation,
  { name, is_control_plane }: NodeModel,
  needsBalancer: boolean,
): readonly Work[] {
  const { unreachable = true, msg, drained } = survey.hosts[name] ?? {};
  if (unreachable) {
    const skip = is_control_plane ? '' : `. If it is switched off, skip it with "--allow host/unreachable=${name}"`;
    return [
      obstacle('host/unreachable', `it cannot be reached: ${msg ?? 'no reason is known'}`, `Bring it back${skip}`),
    ];
  }
  const advice = '"hlb status" shows its state. If hlb has not installed it, migrate-balancers.yml takes it over';
  return [
    ...(msg === undefined ? [] : [obstacle('node/unfinished', msg)]),
    ...(drained === null && needsBalancer
      ? [obstacle('balancer/down', 'its balancer does not answer, so the guards would refuse', advice)]
      : []),
  ];
}

/** A rollout that can begin starts stopped components itself, but its guards need the other control planes for that. */
function leftStopped(
  { cluster, survey }: Situation,
  nodes: readonly NodeModel[],
  findings: readonly Finding[],
): readonly Finding[] {
  const canBegin = !findings.some((one) => isRefusal(one) && one.allow === undefined);
  if (canBegin && cluster.control_planes.length >= 3) return [];
  return nodes.flatMap(({ name }) => {
    const stopped = survey.hosts[name]?.stopped.join(', ');
    const remedy = 'Run "hlb play return-to-service.yml" first';
    return stopped
      ? onHost(name, [obstacle('manifest/stopped', `an earlier run has left ${stopped} stopped`, remedy)])
      : [];
  });
}

interface Circumstances {
  readonly steps?: readonly string[];
  readonly hasBegun: boolean;
  readonly afterwards?: Afterwards;
}

/** Plans these visits with regard to the API and the workloads. */
function planDisruption(
  { cluster, contact, survey, read }: Situation,
  visited: readonly { readonly node: NodeModel; readonly visit: Visit }[],
  { steps = [], hasBegun, afterwards = 'returns' }: Circumstances,
): Plan {
  const hosts = visited.map(({ node, visit }) => ({ ...visit, node }));
  const facts = read.disruption(contact, questionsFor({ hosts, steps }));
  if (!facts.answered) return { ...emptyPlan, findings: noAnswerFrom(contact, facts) };
  const view = { ...facts.value, cluster, hosts, api: survey.api, steps, hasBegun, afterwards };
  const { obstacles, report, impact, announced } = judgeDisruption(view);
  // A node with replicas that cannot move gets a zone of its own, and thus a batch of its own.
  const apart = new Set(announced?.apart);
  const visits = visited.map(({ node, visit }) =>
    apart.has(node.node_name) ? { ...visit, zone: `node ${node.name}` } : visit,
  );
  return { findings: obstacles, visits, work: { announced, abrupt: facts.value.abrupt }, report, impact };
}

/** Plans drains that work only through the API, so the nodes themselves need not answer. */
export function planDrains(situation: Situation, nodes: readonly NodeModel[], afterwards: Afterwards): Plan {
  const visited = nodes.map((node) => ({ node, visit: Visit.parse({ host: node.name, due: true, evicts: true }) }));
  // A skipped host counts as out of service because it is down, and not because hlb has drained it.
  const hasBegun = situation.nodes.some(({ name }) => situation.survey.hosts[name]?.out_of_service);
  return planDisruption(situation, visited, { hasBegun, afterwards });
}

/** Applies the rules for machines to the nodes that have answered the survey. */
export function machineFindings(
  { cluster, nodes, survey, read, now }: Situation,
  before: 'maintenance' | 'upgrade',
): readonly Finding[] {
  const asked = nodes
    .filter(({ name }) => survey.hosts[name]?.state)
    .map((node) => ({ node, answer: read.machine(node, before) }));
  const machines = asked.flatMap(({ node, answer }) => (answer.answered ? { node, state: answer.value } : []));
  return [
    ...asked.flatMap(({ node, answer }) => (answer.answered ? [] : noAnswerFrom(node, answer))),
    ...judgeMachines(cluster, machines, before, now).map(
      ({ refuses, ...one }): Finding =>
        refuses ? { code: 'host/unsuitable', ...one, kind: 'refused' } : { ...one, kind: 'warning' },
    ),
  ];
}
