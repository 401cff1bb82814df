import { z } from 'zod';
import { Finding, findingsOf, type Work } from '../../model/finding.ts';
import { isOverdue, keylessTimer, LastBackup, lastGoodBackup, scheduleOffer, scheduleWork } from '../schedule.ts';
import { caText, clusterCaQuery } from '../../model/certificate.ts';
import { file, unit } from '../../../host/ask.ts';
import type { Change, Systemctl } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { removePath, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import { choice, required } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { layoutOf, layoutQueries } from '../host/backup-archive.ts';
import { clusterParam } from '../../model/params.ts';
import { damagedManifest } from '../../etcd/host/etcd-files.ts';
import { defineStep } from '../../model/step.ts';
import { unitFileQuery } from '../../../modules/lib/unit-file.ts';
import {
  recordFile,
  ScheduleCluster,
  scheduleFiles,
  scriptFolder,
  service,
  timer,
  timerFile,
} from './backup_schedule/files.ts';

const params = z.strictObject({
  state: required(
    choice(['compared', 'applied', 'absent']),
    '`compared` only reports. `applied` gives the host the timer of the inventory, or none, and makes a backup if the timer has changed or one is overdue. `absent` removes the timer. Backups always stay',
  ),
  cluster: clusterParam(ScheduleCluster),
});
type Params = z.output<typeof params>;

const hoursOf = (p: Params): number => (p.state === 'absent' ? 0 : p.cluster.backup_hours);
const recordQuery = file(recordFile, { contentLimit: 256 * 1024 });
const fileQueries = scheduleFiles.map(({ path }) => unitFileQuery(path));
const systemctl = (verb: Systemctl['verb']): Change => ({ kind: 'systemctl', verb, unit: timer, scope: 'system' });
const reload: Change = { kind: 'systemctl', verb: 'daemon-reload', scope: 'system', quiet: true };

function removing(seen: Seen): readonly Change[] {
  if (!fileQueries.some((one) => seen(one).exists)) return [];
  return [
    ...(seen(unitFileQuery(timerFile)).exists ? [systemctl('stop'), systemctl('disable')] : []),
    ...fileQueries.filter((one) => seen(one).exists).map(({ path }) => removePath(path)),
    { ...removePath(scriptFolder), quiet: true },
    reload,
  ];
}

/** Returns undefined if a manifest is damaged. */
function installing(p: Params, seen: Seen): readonly Change[] | undefined {
  const layout = layoutOf(seen);
  if (layout === undefined) return undefined;
  const writes = scheduleFiles.flatMap(({ path, mode, text }) => {
    const [content, found] = [contentOf(text(p.cluster, layout)), seen(unitFileQuery(path))];
    return found.exists && found.hashes.sha256 === content.sha256 ? [] : [writeFile(path, content, { mode })];
  });
  const { activeState, unitFileState, needDaemonReload } = seen(unit(timer));
  if (writes.length === 0 && activeState === 'active' && unitFileState === 'enabled' && !needDaemonReload) return [];
  return [
    { kind: 'make-directory', path: scriptFolder, parents: true, mode: 0o700, quiet: true },
    // It says nothing about the new keys and the new hook.
    ...(writes.length > 0 && seen(recordQuery).exists ? [{ ...removePath(recordFile), quiet: true }] : []),
    ...writes,
    reload,
    systemctl('enable'),
    systemctl('restart'),
  ];
}

const changesOf = (p: Params, seen: Seen): readonly Change[] | undefined =>
  hoursOf(p) === 0 ? removing(seen) : installing(p, seen);

function lastOf(p: Params, seen: Seen, { now }: Context): LastBackup | undefined {
  const record = hoursOf(p) === 0 ? undefined : seen(recordQuery);
  if (record?.exists !== true) return undefined;
  return lastGoodBackup(new TextDecoder().decode(record.content), caText(seen(clusterCaQuery)), now);
}

/** Without `backup_hours` in the inventory, a timer is neither added nor removed unasked. */
function offerOf(p: Params, seen: Seen): Work | undefined {
  const [wantsTimer, hasTimer] = [hoursOf(p) > 0, seen(unitFileQuery(timerFile)).exists];
  if (!p.cluster.defaulted.includes('backup_hours') || wantsTimer === hasTimer) return undefined;
  return wantsTimer ? scheduleOffer : keylessTimer;
}

/** The journal is not shown, since the hook may print a password. */
const backingUp = runShell(
  `systemctl start ${service} || { echo 'The backup or its hook has failed. See "journalctl -u hlb-backup"' >&2; exit 1; }`,
  { summary: 'make a backup now', detach: true, timeoutMs: 1_900_000 },
);

/** The host needs the program `age`. Give the task `diff: false`, since `backup_hook` may hold a password. */
export default defineStep({
  name: 'backup_schedule',
  summary: 'Manages the systemd timer that makes encrypted backups on a control plane, and reports the last good one',
  params,
  returns: z.object({
    findings: z.array(Finding).optional().meta({ description: 'With `compared`: what is due, for the module `due`' }),
    is_scheduled: z
      .boolean()
      .optional()
      .meta({ description: 'With `compared`: whether the host has a timer, or must have one' }),
    last_good: LastBackup.optional().meta({
      description: 'With `compared`: `file` and `age_seconds` of the last backup that the hook has shipped',
    }),
  }),
  convergence: (p) => (p.state === 'compared' ? 'reads' : 'converges'),
  observe: (p) => [
    ...fileQueries,
    ...(hoursOf(p) === 0 ? [] : [unit(timer), recordQuery, clusterCaQuery, ...layoutQueries]),
  ],
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'compared') return plan([], { why: 'comparing changes nothing' });
    const changes = changesOf(p, seen);
    if (changes === undefined) return damagedManifest(seen);
    const isDue = hoursOf(p) > 0 && (changes.length > 0 || isOverdue(hoursOf(p), lastOf(p, seen, context)));
    return plan([...changes, ...(isDue ? [backingUp] : [])]);
  },
  result: (p, seen, _plan, _done, _inputs, context) => {
    if (p.state !== 'compared') return {};
    const last = lastOf(p, seen, context);
    const offer = offerOf(p, seen);
    const work = offer ?? scheduleWork(hoursOf(p), changesOf(p, seen)?.length !== 0, last);
    const findings = [...findingsOf([() => work], [{ node: { name: context.host } }])];
    return {
      findings,
      is_scheduled: hoursOf(p) > 0 && offer === undefined,
      ...(last !== undefined && { last_good: last }),
    };
  },
});
