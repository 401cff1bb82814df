import { join } from 'node:path';
import { z } from 'zod';
import { LastBackup } from '../../cluster/rules/scheduled-backups.ts';
import type { Event } from '../../core/events.ts';
import type { RunContext } from '../../engine/context.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { ClusterStatus } from '../../ha/cluster-status.ts';
import type { Play } from '../../playbook/tree.ts';
import { createDueCollector, type DueWork } from '../due/collect.ts';
import { shippedFolder } from '../shipped-playbooks.ts';
import type { StatusOptions } from './options.ts';

/** Returns the play with the first tasks of `hlb plan`. With `--watch`, they do not wait for what is starting. */
export const healthPlay = ({
  watch,
}: StatusOptions): string => `- hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  gather_facts: false
  vars: {${watch === true ? 'due_patience: 0' : ''}}
  tasks:
    - import_role: {name: ${JSON.stringify(join(shippedFolder, 'roles', 'due'))}, tasks_from: health}
    - backup_schedule: {state: compared}
      when: hlb_cluster.backup_hours > 0 and hlb_node.is_control_plane and due_node.joined | default(false)
`;

/** What `backup_schedule` reports of a control plane. */
const Schedule = z.object({ last_good: LastBackup.optional() });

/** The last good backup of each control plane that was asked for one; undefined if it has none. */
type Backups = ReadonlyMap<string, LastBackup | undefined>;

interface Diagnosis {
  readonly backups: Backups;
  readonly broken: readonly DueWork[];
  /** The hosts on which a task has failed. */
  readonly failed: ClusterStatus['unreachable'];
  /** The hosts that did not answer. If none is broken, `allow_unknown` names them. */
  readonly lost: readonly string[];
}

export interface DiagnosedStatus extends ClusterStatus {
  readonly backups: Backups;
  readonly broken: readonly DueWork[];
}

/** These questions cost a control plane much more than those of the guards, so `--watch` asks them less often. */
const validMs = 30_000;

/** Returns a function that runs the play over the connections of `run`. Without a play, it finds nothing. */
export function createDiagnosing(run: RunContext, play: Play | undefined): () => Promise<Diagnosis> {
  const { clock } = run.options;
  let last: { readonly at: number; readonly found: Diagnosis } | undefined;
  return async () => {
    if (play === undefined) return { backups: new Map(), broken: [], failed: [], lost: [] };
    if (last === undefined || clock.monotonic() - last.at > validMs)
      last = { found: await diagnose(run, play), at: clock.monotonic() };
    return last.found;
  };
}

async function diagnose({ options, pool }: RunContext, play: Play): Promise<Diagnosis> {
  const collector = createDueCollector();
  const failed: { host: string; reason: string }[] = [];
  const lost: string[] = [];
  const backups = new Map<string, LastBackup | undefined>();
  let scheduleTask = '';
  const emit = (event: Event): void => {
    collector.emit(event);
    if (event.type === 'task-start' && event.module === 'backup_schedule') scheduleTask = event.taskId;
    if (event.type === 'host-result' && event.taskId === scheduleTask && event.outcome === 'ok')
      backups.set(event.host, Schedule.safeParse(event.result).data?.last_good);
    if (event.type !== 'host-result' || event.failure === undefined) return;
    if (event.ignored) lost.push(event.host);
    else failed.push({ host: event.host, reason: event.failure.message });
  };
  // A new state for each host, since one that has failed would take no part in the next play.
  const done = await runPlay({ ...createRunContext({ ...options, emit }), pool }, play);
  if (!done.ok) failed.push({ host: 'all', reason: done.error.message });
  return { backups, broken: collector.work().filter(({ kind }) => kind === 'broken'), failed, lost };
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
  const { backups, broken, failed } = diagnosis;
  const silent = new Set(status.unreachable.map(({ host }) => host));
  return {
    ...status,
    verdict: verdictOf(diagnosis, status),
    unreachable: [...status.unreachable, ...failed.filter(({ host }) => !silent.has(host))],
    broken,
    backups,
  };
}
