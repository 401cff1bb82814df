import { z } from 'zod';
import { AddonRow } from '../../cluster/addons/row.ts';
import { fromData } from '../../core/value.ts';
import { LastBackup } from '../../cluster/backup/schedule.ts';
import { KeptFolder } from '../../cluster/etcd/kept-data.ts';
import type { Diagnosis } from '../../cluster/guards/availability/diagnosed-status.ts';
import { overviewOf } from '../../cluster/rules/overview.ts';
import { workOf } from '../../cluster/rules/work.ts';
import type { Event } from '../../core/events.ts';
import type { RunContext } from '../../engine/context.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { FailedRepairs } from '../gate/failed-repairs.ts';
import { newestBackup } from '../gate/project-state.ts';
import { survey, surveyedHosts } from '../gate/survey.ts';
import type { StatusOptions } from './options.ts';

export const backupsPlay = `- hosts: control_plane
  gather_facts: false
  tasks:
    - backup_schedule: {state: compared}
      when: hlb_cluster.backup_hours > 0
    - etcd_kept_data: {}
    - addon_info: {}
      when: inventory_hostname == hlb_survey.contact and inventory_hostname in hlb_survey.ready
`;

/** What `backup_schedule` reports of a control plane. */
const Schedule = z.object({ is_scheduled: z.literal(true), last_good: LastBackup.optional() });

/** What `etcd_kept_data` reports of it. */
const Kept = z.object({ folders: z.array(KeptFolder) });

const Addons = z.object({ addons: z.array(AddonRow) });

/** These questions cost a control plane much more than those of the guards, so `--watch` asks them less often. */
const validMs = 30_000;

/** Returns a function that surveys the cluster over the connections of `run`. Without a play, it finds nothing. */
export function createDiagnosing(
  run: RunContext,
  play: Play | undefined,
  { watch }: Pick<StatusOptions, 'watch'>,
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
  const addons: AddonRow[] = [];
  const emit = (event: Event): void => {
    if (event.type !== 'host-result') return;
    const folders = Kept.safeParse(event.result).data?.folders;
    if (folders !== undefined && folders.length > 0) kept.set(event.host, folders);
    addons.push(...(Addons.safeParse(event.result).data?.addons ?? []));
    const schedule = Schedule.safeParse(event.result).data;
    if (schedule !== undefined) backups.set(event.host, schedule.last_good);
    if (event.failure !== undefined) failed.push({ host: event.host, reason: event.failure.message });
  };
  // A new state for each host, since one that has failed would take no part in the next play.
  await runPlay(
    { ...createRunContext({ ...options, emit, limit: new Set(judged.joined) }), pool, survey: fromData(judged) },
    play,
  );
  const lost = hosts.value.flatMap(({ node }) => (node.skipped && !node.is_control_plane ? node.name : []));
  return {
    backups,
    kept,
    addons,
    broken: workOf(findings.filter(({ kind }) => kind === 'broken')),
    failed,
    lost,
    overview: overviewOf(hosts.value, judged, hosts.value[0] && newestBackup(hosts.value[0])),
  };
}
