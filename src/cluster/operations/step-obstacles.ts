import type { Answer, Certificates, ClusterState } from '../model/snapshot.ts';
import { joinObstacle, otherMembersObstacle, replacementObstacle } from '../etcd/rules.ts';
import { authoritiesObstacle } from '../certificates/rules.ts';
import type { RuleCluster, RuleNode } from '../model/rule.ts';
import { clockObstacle } from '../machine/wrong-clock.ts';

export const steps = ['maintenance', 'join', 'replacement'] as const;
export type Step = (typeof steps)[number];

/** What is known before a step. A fact that the step does not need is not asked. */
export interface StepView {
  readonly cluster: RuleCluster;
  readonly node: RuleNode;
  readonly api: ClusterState;
  readonly clockOffset: Answer<number>;
  readonly certificates: Answer<Certificates>;
  /** Names of control planes. */
  readonly joining: readonly string[];
  readonly leaving: readonly string[];
}

/** Returns what forbids the step, in whole sentences. */
type Check = (view: StepView) => readonly (string | undefined)[];

/** A missing answer forbids the step as well. */
const given = <T>(answer: Answer<T>, check: (value: T) => ReturnType<Check>): ReturnType<Check> =>
  answer.answered ? check(answer.value) : [answer.reason];

const clock: Check = ({ cluster, node, clockOffset }) =>
  given(clockOffset, (offset) => [clockObstacle(cluster, node.name, offset)]);

const authorities: Check = ({ node, certificates }) =>
  node.is_control_plane ? given(certificates, (found) => [authoritiesObstacle(node.name, found)]) : [];

const otherMembers: Check = ({ node, api }) =>
  node.is_control_plane ? given(api.etcd, (etcd) => [otherMembersObstacle(etcd, node.node_name)]) : [];

const checks: Readonly<Record<Step, readonly Check[]>> = {
  maintenance: [clock, otherMembers, authorities],
  join: [({ cluster, api, joining }) => given(api.etcd, (etcd) => [joinObstacle(cluster, etcd, joining)])],
  replacement: [(view) => given(view.api.etcd, (etcd) => [replacementObstacle(view.cluster, etcd, view)])],
};

/** Returns everything that forbids a step of a playbook. */
export function obstaclesTo(step: Step, view: StepView): readonly string[] {
  return checks[step].flatMap((check) => check(view)).filter((one) => one !== undefined);
}
