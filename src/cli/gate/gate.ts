import { allowableCodes, traitsOf } from '../../cluster/model/finding-codes.ts';
import {
  blockingFaults,
  covers,
  isReturning,
  repairs,
  type Request,
  unfinished,
  unmetNeed,
} from '../../cluster/operations/gate.ts';
import type { ClusterModel } from '../../cluster/model/settings/model.ts';
import { type Finding, isRefusal, onCluster } from '../../cluster/model/finding.ts';
import type { Operation } from '../../cluster/model/operation.ts';
import type { Situation } from '../../cluster/operations/planner.ts';
import type { Plan } from '../../cluster/operations/plan.ts';
import { addTo } from '../../core/lists-by-key.ts';
import type { Paint } from '../../core/paint.ts';
import { someOf } from '../../core/some-of.ts';
import { advised } from '../../cluster/model/advised.ts';
import { findingTexts, refusalText, withRemedy } from '../../cluster/model/finding-text.ts';
import type { Judged } from '../../cluster/rules/judge.ts';
import { fromData } from '../../core/value.ts';
import { lockCluster } from '../../engine/connection/lock-cluster.ts';
import type { RunContext } from '../../engine/context.ts';
import { isOut } from '../../engine/host-state.ts';
import type { Gate } from '../../engine/flow/run.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { counted } from '../../report/counted.ts';
import type { Ask } from '../../system/prompt.ts';
import { constantOf } from '../../language/vars/constant.ts';
import { workOf } from '../../cluster/rules/work.ts';
import { itemLines } from '../due/text.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import type { FailedRepairs } from './failed-repairs.ts';
import { planOf, setPlan } from './planning.ts';
import { survey, surveyedHosts, waitForKubeadm } from './survey.ts';

export interface Conclusion {
  readonly state: string;
  readonly next: string;
}

export interface GateOptions {
  /** Absent if the operator has confirmed already. */
  readonly ask?: Ask | undefined;
  /** The operator's options, for the commands of remedies. */
  readonly given: string;
  readonly paint: Paint;
  readonly failedRepairs: FailedRepairs;
  /** A survey that has just been made. It replaces that of an operation that only reads. */
  readonly known?: Judged | undefined;
  /** Receives the survey that has ended an operation, and undefined when the next one begins. */
  readonly onRest?: ((judged: Judged | undefined) => void) | undefined;
  /** Receives each survey before an operation. */
  readonly onSurvey?: (judged: Judged) => void;
  /** Receives each operation that has passed its survey, with the control planes that have answered. */
  readonly onAdmit?: ((operation: Operation, controlPlanes: readonly DescribedHost[]) => void) | undefined;
  /** Receives each plan, with the declaration of its playbook. */
  readonly onPlan?: (plan: Plan, declared: Play['declared']) => void;
  /** Receives the state of the cluster and the next command, if the last survey of an operation has confirmed it. */
  readonly conclude?: (conclusion: Conclusion | undefined) => void;
  /** Receives the findings that have stopped the run, with their remedies. */
  readonly explain: (lines: readonly string[]) => void;
}

/** An operation that has passed the gate. */
interface Admitted extends Request {
  readonly cluster: ClusterModel;
  readonly surveyed: readonly DescribedHost[];
  readonly before: Judged;
  /** The number of changes of the run before this operation. */
  readonly changes: number;
  /** The newest survey, with the number of changes before it. */
  latest: { readonly judged: Judged; readonly changes: number };
  /** The declarations whose needs were checked: its own, and those of the playbooks that it imports. */
  readonly checked: Set<Play['declared']>;
  /** The newest plan, with the number of steps of an upgrade that had ended before it. */
  planned?: { readonly plan: Plan; readonly steps: number };
  isConfirmed: boolean;
}

interface Stop {
  readonly halted: NonNullable<RunContext['halted']>;
  readonly message: string;
  /** Faults, whose remedies follow the report of the run. */
  readonly findings?: readonly Finding[];
  /** The message has these with their remedies. */
  readonly obstacles?: readonly Finding[];
}

/** Every operation begins with the survey, the plan and the confirmation, and ends with the survey. */
export function createGate(options: GateOptions): Gate {
  let current: Admitted | undefined;
  const pass = async (run: RunContext, play: Play | undefined): Promise<Stop | undefined> => {
    if (play?.operation !== current?.operation) {
      const next = (current && (await verify(run, current, options))) ?? (play && (await admit(run, play, options)));
      if (next !== undefined && 'halted' in next) return next;
      current = next;
      run.plan = undefined;
      if (next !== undefined) {
        options.onRest?.(undefined);
        options.onSurvey?.(next.before);
        options.onAdmit?.(next.operation, reachedControlPlanes(next.surveyed, next.before));
      }
    }
    const unmet = current && play && (await prepare(run, current, play, options));
    if (unmet !== undefined) return unmet;
    // The plays that only check come first, so that the operator reads their report before the question.
    const changesNothing = run.options.check || onlyChecks(play);
    if (current === undefined || current.isConfirmed || changesNothing || options.ask === undefined) return undefined;
    current.isConfirmed = true;
    return confirm(current, options.ask);
  };
  return async (run, play) => {
    const { emit, clock, signal } = run.options;
    const stop = await pass(run, play);
    if (stop === undefined || signal.aborted) return;
    run.halted = stop.halted;
    const findings = stop.obstacles ?? stop.findings ?? [];
    const operation = (play?.declared ?? play?.operation)?.name;
    if (findings.length > 0 && operation !== undefined && (stop.halted === 'refused' || stop.obstacles !== undefined))
      emit({ type: 'operation-plan', at: clock.now(), operation, visits: [], findings, report: [] });
    emit({ type: 'warning', severity: 'error', at: clock.now(), message: stop.message });
    options.explain(remedyLines(stop, options));
  };
}

const refusal = (name: string, reason: string, findings: readonly Finding[] = []): Stop => ({
  halted: 'refused',
  message: `${name} has changed nothing. ${reason}`,
  findings,
});

export const onlyChecks = (play: Play | undefined): boolean =>
  (play?.keywords.checkMode && constantOf(play.keywords.checkMode)) === true;

const changesOf = ({ states }: RunContext): number =>
  [...states.values()].reduce((sum, { counts, partialChanges }) => sum + counts.changed + partialChanges, 0);

const reachedControlPlanes = (hosts: readonly DescribedHost[], judged: Judged): readonly DescribedHost[] =>
  hosts.filter(({ node }) => node.is_control_plane && judged.hosts[node.name]?.unreachable === false);

async function admit(run: RunContext, play: Play, options: GateOptions): Promise<Admitted | Stop | undefined> {
  const { failedRepairs, known } = options;
  const { operation } = play;
  if (operation === undefined) return undefined;
  const { name } = operation;
  const hosts = await surveyedHosts(run, play);
  const cluster = hosts.ok ? hosts.value[0]?.cluster : undefined;
  if (!hosts.ok || cluster === undefined) return refusal(name, hosts.ok ? 'The cluster has no host' : hosts.error);
  if (operation.needsStackedEtcd && cluster.external_etcd !== null)
    return refusal(name, 'This cluster has an external etcd. Use kubeadm and the tools that manage that etcd');
  const { check, forks, limit } = run.options;
  const { joins, stops, removes } = operation;
  // A host that leaves must not become the contact.
  const surveyed = hosts.value.map((one) =>
    removes !== undefined && limit?.has(one.node.name) ? { ...one, node: { ...one.node, retiring: true } } : one,
  );
  const awaited = surveyed.filter(({ node }) => {
    if (check || node.skipped || node.retiring) return false;
    return node.is_control_plane
      ? (joins ?? stops) !== undefined
      : joins !== undefined && limit?.has(node.name) !== false;
  });
  const busy = await waitForKubeadm(awaited, forks);
  if (busy.length > 0)
    return refusal(name, `kubeadm is still at work on ${someOf(busy)}. Find it with "pgrep -a kubeadm", and end it`);
  // A recovery replaces the API servers, so it need not wait for one that is starting.
  const patience = covers(operation.repairs, 'api/unavailable') ? 1 : undefined;
  const judged = known && operation.danger === 'read-only' ? known : await survey(surveyed, forks, patience);
  const disrupts = !['read-only', 'safe'].includes(operation.danger) || (joins !== undefined && joins !== 'workers');
  if (disrupts && run.locks !== undefined) {
    const taken = await lockCluster(
      run.locks,
      reachedControlPlanes(surveyed, judged).map(({ node, shell }) => ({ name: node.name, shell })),
      name,
    );
    if (!taken.ok) return refusal(name, [taken.error.message, taken.error.help ?? []].flat().join('. '));
    // The run that had the locks has changed the cluster since the survey.
    if (taken.value === 'waited') return admit(run, play, options);
  }
  const findings = failedRepairs.mark(cluster, judged.findings);
  const request = { operation, hosts: run.options.limit };
  const blocking = operation.danger === 'read-only' ? [] : blockingFaults(request, findings);
  if (blocking.length > 0) return refusal(name, `It is blocked by ${summaryOf(blocking)}`, blocking);
  const changes = changesOf(run);
  if (!check)
    failedRepairs.begin(
      cluster,
      findings.filter((one) => one.playbook === name && repairs(request, one)),
      () => changesOf(run) > changes,
    );
  run.survey = fromData({ ...judged, findings });
  run.subject = { cluster: cluster.cluster_name, version: cluster.kubernetes_version };
  if (operation.danger !== 'read-only')
    for (const message of findingTexts(findings.filter(({ kind }) => kind === 'warning')))
      run.options.emit({ type: 'warning', at: run.options.clock.now(), message });
  const latest = { judged, changes };
  return { ...request, cluster, surveyed, before: judged, changes, latest, checked: new Set(), isConfirmed: false };
}

/** Joins and planners decide by the survey, so it runs again for them if the operation has changed something since. */
async function currentSurvey(run: RunContext, admitted: Admitted): Promise<Judged> {
  if (!run.options.check && changesOf(run) > admitted.latest.changes) {
    admitted.latest = { judged: await survey(admitted.surveyed, run.options.forks), changes: changesOf(run) };
    run.survey = fromData(admitted.latest.judged);
  }
  return admitted.latest.judged;
}

function stoppedBy(
  run: RunContext,
  { operation, changes }: Admitted,
  text: string,
  obstacles: readonly Finding[],
): Stop {
  return {
    ...(changesOf(run) > changes ? { halted: 'failed', message: text } : refusal(operation.name, text)),
    obstacles,
  };
}

/** Checks the needs of each playbook before its first play, and plans it. */
async function prepare(
  run: RunContext,
  admitted: Admitted,
  play: Play,
  options: GateOptions,
): Promise<Stop | undefined> {
  const { operation, checked, planned } = admitted;
  const { declared = operation } = play;
  const isFirst = !checked.has(play.declared);
  checked.add(play.declared);
  // In check mode, the steps that an import depends on have not happened.
  if (isFirst && (!run.options.check || declared.name === operation.name)) {
    const unmet = await unmetNeedOf(run, admitted, declared);
    if (unmet !== undefined) return unmet;
  }
  if (declared.planner === undefined) {
    // The plan of an import ends with it. That of the operation outlasts its imports.
    if (operation.planner === undefined) run.plan = undefined;
    return undefined;
  }
  if (isFirst) return plan(run, admitted, play, 'nothing', options);
  if (planned?.plan.awaitsRepair) return plan(run, admitted, play, 'repair', options);
  return planned && planned.steps < run.finishedSteps.size ? plan(run, admitted, play, 'step', options) : undefined;
}

async function unmetNeedOf(run: RunContext, admitted: Admitted, declared: Operation): Promise<Stop | undefined> {
  const { operation, cluster, surveyed, before, latest } = admitted;
  const judged = declared.joins === undefined ? latest.judged : await currentSurvey(run, admitted);
  const unmet = unmetNeed(
    { operation: declared, hosts: operation.removes === undefined ? admitted.hosts : undefined },
    cluster,
    surveyed.map(({ node }) => node),
    // A restore brings back the Nodes of workers that were lost with the cluster, so only the first survey can tell.
    { ...judged, reinstalled: before.reinstalled },
  );
  return unmet && stoppedBy(run, admitted, withRemedy(unmet), onCluster([unmet]));
}

async function plan(
  run: RunContext,
  admitted: Admitted,
  play: Play,
  follows: Situation['follows'],
  { onPlan }: GateOptions,
): Promise<Stop | undefined> {
  const made = await planOf(
    run,
    play,
    { hosts: admitted.surveyed, judged: await currentSurvey(run, admitted) },
    follows,
  );
  if (made === undefined) return undefined;
  const { findings, visits, report } = made;
  const { emit, clock } = run.options;
  for (const message of findingTexts(findings.filter((one) => !isRefusal(one))))
    if (!report.includes(message)) emit({ type: 'warning', at: clock.now(), message });
  const refused = refusalText(findings);
  if (refused !== undefined) return stoppedBy(run, admitted, [refused, ...report].join('\n'), findings);
  admitted.planned = { plan: made, steps: run.finishedSteps.size };
  setPlan(run, made);
  onPlan?.(made, play.declared);
  emit({ type: 'operation-plan', at: clock.now(), operation: play.declared?.name ?? '', visits, findings, report });
  return undefined;
}

async function confirm({ operation, hosts, cluster }: Admitted, ask: Ask): Promise<Stop | undefined> {
  const { name, danger, warning } = operation;
  if (danger === 'read-only' || danger === 'safe') return undefined;
  const isFinal = danger === 'irreversible';
  const scope = hosts === undefined ? 'all hosts' : someOf([...hosts]);
  const question = isFinal ? "This cannot be undone. Type the cluster's name:" : 'Continue? [y/N]';
  const typed = await ask(
    `${name} runs on ${scope} of the cluster "${cluster.cluster_name}".\n${warning}\n${question}`,
    true,
  );
  if (typed === undefined) return refusal(name, 'It requires a confirmation. Without a terminal, add --yes');
  const isConfirmed = isFinal ? typed.trim() === cluster.cluster_name : /^y(es)?$/i.test(typed.trim());
  return isConfirmed
    ? undefined
    : refusal(name, isFinal ? `It was not confirmed with "${cluster.cluster_name}"` : 'It was not confirmed');
}

/** Evicted pods, such as CoreDNS, take a while to become ready. */
const settleMs = 90_000;

async function verify(run: RunContext, admitted: Admitted, options: GateOptions): Promise<Stop | undefined> {
  const { operation, surveyed, before } = admitted;
  const { check, clock, forks, signal, emit } = run.options;
  const hadWork = changesOf(run) > admitted.changes || unfinished(admitted, before, before.findings).length > 0;
  if (check || !hadWork || operation.danger === 'read-only' || operation.surveys !== 'all') return undefined;
  if ([...run.states.values()].some(isOut)) return undefined;
  const deadline =
    clock.monotonic() + Math.min(settleMs, admitted.cluster.return_seconds * 1000) * admitted.cluster.timeout_factor;
  for (let round = 1; !signal.aborted; round += 1) {
    const after = await survey(surveyed, forks);
    const findings = unfinished(admitted, before, after.findings);
    const isLate = clock.monotonic() >= deadline;
    if (findings.length === 0 && (isLate || !isReturning(before, after.findings))) {
      options.conclude?.(conclusionOf(admitted, after));
      if (operation.removes === undefined) options.onRest?.(after);
      break;
    }
    const message = `${operation.name} has run all its steps, but the survey still finds ${summaryOf(findings)}`;
    if (isLate) {
      options.failedRepairs.fail('at the end');
      return { halted: 'failed', message, findings: options.failedRepairs.mark(admitted.cluster, findings) };
    }
    if (round === 2 && findings.length > 0)
      emit({ type: 'warning', at: clock.now(), message: `${message}. Waiting for the cluster to settle` });
    await clock.sleep(3000, signal).catch(() => undefined);
  }
  return undefined;
}

function conclusionOf({ cluster, before, operation, hosts }: Admitted, after: Judged): Conclusion | undefined {
  const { nodes, version } = after.api;
  if (!nodes.answered || !version.answered) return undefined;
  const all = Object.values(nodes.value);
  const counts = `${all.filter(({ ready }) => ready).length} of ${counted(all.length, 'node')} and ${counted(after.ready.length, 'API server')}`;
  const isPending = after.findings.some(
    ({ kind, host }) => ['broken', 'due'].includes(kind) && !(operation.removes && hosts?.has(host)),
  );
  const running = after.reversible ? `${after.reversible.to}, which emulates ${version.value}` : version.value;
  const next = isPending ? 'plan' : before.joined.length === 0 ? 'kubeconfig --merge' : 'status';
  return {
    state: `The cluster "${cluster.cluster_name}" runs Kubernetes ${running}. ${counts} are ready.`,
    next: `hlb ${next}`,
  };
}

function hostsByCode(findings: readonly Finding[]): readonly (readonly [string, readonly string[]])[] {
  const hosts = new Map<string, string[]>();
  for (const { code = 'pending changes', host } of findings) addTo(hosts, code, host);
  return [...hosts].map(([code, names]) => [code, [...new Set(names)]]);
}

const summaryOf = (findings: readonly Finding[]): string =>
  hostsByCode(findings)
    .map(([code, names]) => `${code} (${someOf(names)})`)
    .join(', ');

function remedyLines({ halted, findings = [] }: Stop, { given, paint }: GateOptions): readonly string[] {
  const codes = hostsByCode(findings);
  const isAllowable =
    halted === 'refused' && codes.length > 0 && codes.every(([code]) => allowableCodes.includes(code));
  const overrides = codes.map(
    ([code, names]) => advised`--allow ${traitsOf(code).isOfCluster ? code : `${code}=${names.join(',')}`}`,
  );
  return [
    ...workOf(findings).flatMap((one, index) => itemLines(one, given, `${index + 1}. `, paint)),
    ...(isAllowable ? [`To run it anyway, add: ${overrides.join(' ')}`] : []),
  ];
}
