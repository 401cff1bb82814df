import { someOf } from '../../../core/some-of.ts';
import { type Finding, obstacle, onCluster, onHost } from '../../model/finding.ts';
import type { NodeModel } from '../../model/settings/model.ts';
import { type Round, roundOf, rounds, stoppedPods } from '../../shutdown/rounds.ts';
import { hasStoppedEtcd } from '../../shutdown/rules.ts';
import { titleOf } from '../../workloads/state.ts';
import { emptyPlan, Visit } from '../plan.ts';
import type { Planner, Situation } from '../planner.ts';
import { machineFindings, noAnswerFrom } from '../rollout.ts';

/** Stops a cluster, or continues where an earlier run has ended. Each node that still answers gets a visit. */
export const shutdown: Planner = (situation) => {
  const { nodes, controlPlanes, survey } = situation;
  const states = controlPlanes.flatMap(({ name }) => survey.hosts[name]?.state ?? []);
  // A single record may be that of a control plane that an earlier start has skipped.
  const continues = states.length > 0 && states.every((state) => state.open_operation?.kind === 'shutdown');
  const reached = nodes.filter(({ name }) => survey.hosts[name]?.state !== undefined);
  // The note of this controller is no proof: somebody else may have started the cluster, and the network may be down.
  if (reached.length === 0) return { ...emptyPlan, findings: onCluster([noNodeAnswers]) };
  // The machines power off last, so one that is silent before then may still run its pods.
  const silent = continues && states.every(hasStoppedEtcd) ? [] : nodes.filter((node) => !reached.includes(node));
  const parts = survey.has_api ? [podPart(situation), expiryPart(situation, reached)] : [];
  const names = reached.map(({ name }) => name);
  const report = [
    ...parts.flatMap((part) => part.report),
    `The API servers and etcd stop last, and ${someOf(names)} power off.`,
  ];
  const { backup } = survey;
  return {
    ...emptyPlan,
    findings: [
      ...onCluster(continues || survey.has_api ? [] : [noApi]),
      ...silent.flatMap((node) => unreachable(situation, node, continues)),
      ...(!survey.has_api || backup.obstacle === '' ? [] : onCluster([obstacle('backup/impossible', backup.obstacle)])),
      ...(continues ? [] : machineFindings(situation, 'maintenance')),
      ...parts.flatMap((part) => part.findings),
    ],
    visits: names.map((host) => Visit.parse({ host, due: true })),
    work: { continues },
    report,
  };
};

const noApi = obstacle(
  'api/unavailable',
  'No API server is ready, so hlb can neither save a backup nor order the pods',
  '"hlb plan" shows what is broken',
);

const noNodeAnswers = obstacle(
  'cluster/shut-down',
  'No node answers, and this machine has powered the cluster off before',
  'Nothing is left to do, unless somebody has started it since',
);

interface Part {
  readonly findings: readonly Finding[];
  readonly report: readonly string[];
}

/** Without an API, etcd may need a lost control plane, so skipping that one does not help. */
function unreachable(
  { survey }: Situation,
  { name, is_control_plane }: NodeModel,
  continues: boolean,
): readonly Finding[] {
  const mayBeSkipped = survey.has_api || continues || !is_control_plane;
  const advice = `Bring it back${mayBeSkipped ? `. If it is switched off, skip it with "--allow host/unreachable=${name}"` : ''}`;
  return onHost(name, [obstacle('host/unreachable', `it cannot be reached: ${survey.hosts[name]?.msg}`, advice)]);
}

const roundTexts: Readonly<Record<Round, string>> = {
  stateless: 'pods without volume claims',
  stateful: 'pods with volume claims',
  file_servers: 'file servers, and critical pods with volume claims',
  system: 'pods of storage and of the system',
};

function podPart({ contact, read }: Situation): Part {
  const found = read.podsToStop(contact);
  if (!found.answered) return { findings: noAnswerFrom(contact, found), report: [] };
  if (!found.value.answered) return { findings: noAnswerFrom(contact, found.value), report: [] };
  const { storage } = found.value.value;
  const pods = stoppedPods(found.value.value.pods);
  const lines = rounds.flatMap((round) => {
    const own = pods.filter((pod) => roundOf(pod, storage) === round);
    const namespaces = someOf([...new Set(own.map(({ namespace }) => namespace))]);
    return own.length === 0 ? [] : `${roundTexts[round]}: ${own.length} in ${namespaces}`;
  });
  const batch = pods.filter(({ isBatch }) => isBatch).map(titleOf);
  return {
    findings: [],
    report: [
      'Pods stop in this order, and each stays on its node:',
      ...lines.map((line, index) => `  ${index + 1}. ${line}`),
      ...(batch.length === 0 ? [] : [`These pods run to completion, and will have failed: ${someOf(batch)}`]),
    ],
  };
}

const daySeconds = 86_400;

/** Nothing renews a certificate while the cluster is off. */
function expiryPart({ cluster, survey, read, now }: Situation, nodes: readonly NodeModel[]): Part {
  const answers = nodes.map((node) => ({ node, kubelet: read.kubeletExpiry(node) }));
  const all = answers.flatMap(({ node: { name: host }, kubelet }) => {
    const certificates = survey.hosts[host]?.state?.certificates;
    const listed = certificates?.answered ? [...certificates.value.leaves, ...certificates.value.authorities] : [];
    const days = kubelet.answered ? Math.floor((kubelet.value / 1000 - now) / daySeconds) : Number.NaN;
    return [...listed, ...(Number.isFinite(days) ? [{ name: 'kubelet', days }] : [])].map((one) => ({ ...one, host }));
  });
  const findings = answers.flatMap(({ node, kubelet }) => (kubelet.answered ? [] : noAnswerFrom(node, kubelet)));
  const [first] = all.toSorted((one, other) => one.days - other.days);
  if (first === undefined) return { findings, report: [] };
  const date = new Date((now + first.days * daySeconds) * 1000).toISOString().slice(0, 10);
  const expiry = `the certificate "${first.name}" of ${first.host} expires in ${first.days} days`;
  const advice = `"hlb plan" shows how to renew it. If the cluster starts before ${date}, add "--allow shutdown/expiring"`;
  const isSoon = first.days <= cluster.renew_within;
  return {
    findings: [
      ...findings,
      ...onCluster(isSoon ? [obstacle('shutdown/expiring', expiry, advice, 'shutdown/expiring')] : []),
    ],
    report: [`Start the cluster before ${date}: ${expiry}.`],
  };
}
