import type { z } from 'zod';
import { someOf } from '../../core/some-of.ts';
import type { Work } from '../model/finding.ts';
import { ClusterModel } from '../model/settings/model.ts';
import type { BackupState } from './advice.ts';
import { timeInName } from './contents.ts';
import { ageText, type LastBackup } from './schedule.ts';

/** Whether the operator could rebuild the cluster after the loss of its control planes, or of the controller. */

export const CoverageCluster = ClusterModel.pick({
  backup_hook: true,
  backup_key_copy: true,
  backup_recipients: true,
});

interface Coverage {
  readonly cluster: z.output<typeof CoverageCluster>;
  readonly local: Pick<BackupState, 'file' | 'plain'>;
  /** The last good backups of the control planes' timers. */
  readonly scheduled: readonly LastBackup[];
  /** Seconds since the epoch. */
  readonly now: number;
}

const recentSeconds = 7 * 86_400;

function missingBackup({ cluster, local: { file }, scheduled, now }: Coverage): Work | undefined {
  const age = file.endsWith('.age') ? now - timeInName(file) / 1000 : undefined;
  const isScheduled = scheduled.some((one) => one.age_seconds <= recentSeconds);
  if ((age !== undefined && age <= recentSeconds) || (isScheduled && cluster.backup_hook !== '')) return undefined;
  if (isScheduled)
    return {
      reason: "the cluster's recent backups are only on its control planes",
      advice: 'run "hlb backup", or set "backup_hook"',
    };
  const found =
    age === undefined ? 'has no complete backup of the cluster' : `has no backup newer than ${ageText(age)}`;
  return { reason: `the controller ${found}`, command: 'hlb backup' };
}

const singleKey = ({ cluster }: Coverage): Work | undefined =>
  new Set(cluster.backup_recipients).size === 1 && cluster.backup_key_copy === ''
    ? {
        reason: 'only one key opens the backups, and no copy of it is known',
        advice: 'store a copy, and set "backup_key_copy"',
      }
    : undefined;

const plainSnapshots = ({ local: { plain, file } }: Coverage): Work | undefined =>
  plain.length === 0
    ? undefined
    : {
        reason: `snapshots on the controller are not encrypted, and may show all Secrets: ${someOf(plain)}`,
        advice: file.endsWith('.age') ? 'delete them' : 'run "hlb backup", and delete them',
      };

/** The findings are warnings, because `hlb apply` can remedy none of them. */
export const coverageWork = (coverage: Coverage): readonly Work[] =>
  [missingBackup, singleKey, plainSnapshots]
    .flatMap((rule) => rule(coverage) ?? [])
    .map((work) => ({ ...work, kind: 'warning' }));
