import { z } from 'zod';
import type { Judged } from '../../cluster/rules/judge.ts';
import { LastBackup } from '../../cluster/backup/schedule.ts';
import { KeptFolder } from '../../cluster/etcd/kept-data.ts';
import type { Event } from '../../core/events.ts';
import type { RunContext } from '../../engine/context.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { ClusterStatus } from '../../cluster/guards/availability/cluster-status.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { type DueWork, workOf } from '../due/collect.ts';
import type { FailedRepairs } from '../gate/failed-repairs.ts';
import { newestBackup } from '../gate/project-state.ts';
import { survey, surveyedHosts } from '../gate/survey.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import type { StatusOptions } from './options.ts';

export type Overview = ReturnType<typeof overviewOf>;

/** What `hlb status` shows of the survey. It is also the field `cluster` of its JSON. */
export function overviewOf(described: readonly DescribedHost[], { hosts, api, findings }: Judged) {
  const cluster = described[0]?.cluster;
  const certificates = Object.entries(hosts).flatMap(([host, { state }]) => {
    const { leaves = [], authorities = [] } = state?.certificates.answered ? state.certificates.value : {};
    return [...leaves, ...authorities].map(({ name, days }) => ({ host, name, days }));
  });
  return {
    name: cluster?.cluster_name ?? '',
    version: api.version.answered ? api.version.value : null,
    nodes: described.map(({ node }) => {
      const found = api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
      const otherwise = hosts[node.name]?.state?.joined === false ? 'NotJoined' : 'Unknown';
      const isCordoned = found?.taints.some(({ key }) => key === 'node.kubernetes.io/unschedulable') === true;
      const readiness = found === undefined ? otherwise : found.ready ? 'Ready' : 'NotReady';
      return {
        name: node.name,
        role: node.is_control_plane ? 'control plane' : node.is_node ? 'worker' : 'load balancer',
        version: found?.version ?? null,
        // The words of "kubectl get nodes".
        status: node.is_node ? readiness + (isCordoned ? ',SchedulingDisabled' : '') : '',
      };
    }),
    next_expiry: certificates.toSorted((one, other) => one.days - other.days)[0] ?? null,
    local_backup: (described[0] && newestBackup(described[0])) ?? null,
    notices: workOf(findings.filter(({ kind }) => kind !== 'broken')),
  };
}

export const backupsPlay = `- hosts: control_plane
  gather_facts: false
  tasks:
    - backup_schedule: {state: compared}
      when: hlb_cluster.backup_hours > 0
    - etcd_kept_data: {}
`;

/** What `backup_schedule` reports of a control plane. */
const Schedule = z.object({ is_scheduled: z.literal(true), last_good: LastBackup.optional() });

/** What `etcd_kept_data` reports of it. */
const Kept = z.object({ folders: z.array(KeptFolder) });

/** The last good backup of each control plane that was asked for one; undefined if it has none. */
type Backups = ReadonlyMap<string, LastBackup | undefined>;

interface Diagnosis {
  /** Absent without a survey. */
  readonly overview?: Overview;
  readonly backups: Backups;
  /** The previous data of etcd, on the control planes that have any. */
  readonly kept?: ReadonlyMap<string, readonly KeptFolder[]>;
  readonly broken: readonly DueWork[];
  /** The hosts on which a task has failed. */
  readonly failed: ClusterStatus['unreachable'];
  /** The workers that are allowed to be unreachable. */
  readonly lost: readonly string[];
}

export type DiagnosedStatus = ClusterStatus & Diagnosis;

/** These questions cost a control plane much more than those of the guards, so `--watch` asks them less often. */
const validMs = 30_000;

/** Returns a function that surveys the cluster over the connections of `run`. Without a play, it finds nothing. */
export function createDiagnosing(
  run: RunContext,
  play: Play | undefined,
  { watch }: StatusOptions,
  failedRepairs: FailedRepairs,
): () => Promise<Diagnosis> {
  const { clock } = run.options;
  let last: { readonly at: number; readonly found: Diagnosis } | undefined;
  return async () => {
    if (play === undefined) return { backups: new Map(), broken: [], failed: [], lost: [] };
    if (last === undefined || clock.monotonic() - last.at > validMs)
      last = { found: await diagnose(run, play, failedRepairs, watch === true ? 0 : undefined), at: clock.monotonic() };
    return last.found;
  };
}

async function diagnose(
  run: RunContext,
  play: Play,
  failedRepairs: FailedRepairs,
  patience: number | undefined,
): Promise<Diagnosis> {
  const { options, pool } = run;
  const backups = new Map<string, LastBackup | undefined>();
  const hosts = await surveyedHosts(run, play);
  if (!hosts.ok) return { backups, broken: [], failed: [{ host: 'all', reason: hosts.error }], lost: [] };
  const judged = await survey(hosts.value, options.forks, patience);
  const cluster = hosts.value[0]?.cluster;
  const findings = cluster === undefined ? judged.findings : failedRepairs.mark(cluster, judged.findings);
  const failed: { host: string; reason: string }[] = [];
  const kept = new Map<string, readonly KeptFolder[]>();
  const emit = (event: Event): void => {
    if (event.type !== 'host-result') return;
    const folders = Kept.safeParse(event.result).data?.folders;
    if (folders !== undefined && folders.length > 0) kept.set(event.host, folders);
    const schedule = Schedule.safeParse(event.result).data;
    if (schedule !== undefined) backups.set(event.host, schedule.last_good);
    if (event.failure !== undefined) failed.push({ host: event.host, reason: event.failure.message });
  };
  // A new state for each host, since one that has failed would take no part in the next play.
  await runPlay({ ...createRunContext({ ...options, emit, limit: new Set(judged.joined) }), pool }, play);
  const lost = hosts.value.flatMap(({ node }) => (node.skipped && !node.is_control_plane ? node.name : []));
  return {
    backups,
    kept,
    broken: workOf(findings.filter(({ kind }) => kind === 'broken')),
    failed,
    lost,
    overview: overviewOf(hosts.value, judged),
  };
}

function verdictOf(
  { broken, failed, lost }: Diagnosis,
  { verdict, unreachable, margin }: ClusterStatus,
): ClusterStatus['verdict'] {
  const silent = unreachable.map(({ host }) => host);
  // A finding that says only that hosts do not answer leaves the state unknown.
  if (verdict === 'violated' || broken.some(({ hosts }) => hosts.some(({ host }) => !silent.includes(host))))
    return 'violated';
  if (broken.length > 0 || failed.length > 0) return 'unknown';
  const uncertain = [...silent, ...margin.failing.map(({ node }) => node)];
  return uncertain.length > 0 && uncertain.every((host) => lost.includes(host)) ? 'ok' : verdict;
}

export function withDiagnosis(diagnosis: Diagnosis, status: ClusterStatus): DiagnosedStatus {
  const silent = new Set(status.unreachable.map(({ host }) => host));
  return {
    ...status,
    ...diagnosis,
    verdict: verdictOf(diagnosis, status),
    unreachable: [...status.unreachable, ...diagnosis.failed.filter(({ host }) => !silent.has(host))],
  };
}
