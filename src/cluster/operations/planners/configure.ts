import { someOf } from '../../../core/some-of.ts';
import { allows } from '../../model/finding-codes.ts';
import { compareNode, evictsPods } from '../../model/labels-and-taints.ts';
import type { NodeModel } from '../../model/settings/model.ts';
import { pauseLine } from '../pacing.ts';
import { emptyPlan } from '../plan.ts';
import type { Planner, Situation } from '../planner.ts';
import { findingsIn, type NodeWork, noAnswer, noAnswerFrom, planDrains, planRollout } from '../rollout.ts';

/** Gives running nodes the settings of the inventory, and then the NoExecute taints that need a drain. */
export const configure: Planner = (situation) => {
  const { nodes, contact, survey, read, follows } = situation;
  if (follows === 'nothing') {
    const interrupted = nodes.filter((node) => {
      const unverified = survey.hosts[node.name]?.state && read.hasUnverifiedSettings(node);
      return unverified?.answered && unverified.value;
    });
    const names = someOf(interrupted.map(({ name }) => name));
    const report = [
      `A change of settings was interrupted on ${names}. It is undone first, and the rest is planned after that`,
    ];
    if (interrupted.length > 0) return { ...emptyPlan, awaitsRepair: true, report };
  }
  const stored = read.storedSettings(contact, 'configure');
  const plan = planRollout(situation, {
    nodes,
    findings: stored.answered ? stored.value.obstacles : noAnswerFrom(contact, stored),
    workOn: (node) => changesOn(node, situation),
  });
  const tainted = nodes.filter((node) => getsEvictingTaint(node, situation));
  const taints = planDrains(situation, tainted, 'tainted');
  // The drains for the taints pause too. With several visits, their plan has announced the pauses already.
  const visited = nodes.filter(({ name }) => plan.visits.some(({ host }) => host === name));
  const pause = visited.length > 1 ? [] : pauseLine(situation.cluster, [...visited, ...tainted], 1);
  return {
    findings: [...plan.findings, ...taints.findings],
    visits: plan.visits,
    work: { ...plan.work, taints: { hosts: taints.visits.map(({ host }) => host), announced: taints.work.announced } },
    report: [...plan.report, ...taints.report, ...pause],
    impact: [...plan.impact, ...taints.impact, ...pause],
  };
};

function changesOn(node: NodeModel, { read }: Situation): NodeWork {
  const [settings, containerd] = [read.settings(node, 'configure'), read.containerd(node)];
  const findings = [...findingsIn(read.identityObstacles(node)), ...findingsIn(read.containerdObstacles(node))];
  if (!settings.answered) return { findings: [...findings, noAnswer(settings.reason)] };
  if (!containerd.answered) return { findings: [...findings, noAnswer(containerd.reason)] };
  const { due: parts, outdated, evicts, obstacles } = settings.value;
  const runtime = containerd.value;
  const restartsRuntime = runtime.joined && runtime.restarts;
  return {
    findings: [...findings, ...obstacles],
    due: outdated || (runtime.joined && runtime.due),
    evicts: evicts || (restartsRuntime && runtime.evicts),
    containerd: runtime.joined ? runtime : {},
    restarts_kubelet: parts.includes('kubelet'),
    stops_api: parts.includes('kube-apiserver'),
    stops_etcd: parts.includes('etcd') || restartsRuntime,
  };
}

/** The operation may be the repair of the API. Without its answer, the taint stays pending. */
function getsEvictingTaint(node: NodeModel, { cluster, survey: { api, hosts } }: Situation): boolean {
  const live = api.nodes.answered && hosts[node.name]?.state?.joined ? api.nodes.value[node.node_name] : undefined;
  const overwriteEdits = allows(node, 'drift/labels');
  return live !== undefined && compareNode(cluster, node, live, { overwriteEdits }).changes.some(evictsPods);
}
