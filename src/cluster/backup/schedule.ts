import { z } from 'zod';
import { certificateFingerprints } from '../model/certificate.ts';
import type { Work } from '../model/finding.ts';

/** When the backups of a control plane's timer count, and when schedule-backups.yml is due. */

export const LastBackup = z.object({ file: z.string(), age_seconds: z.int() });
export type LastBackup = z.output<typeof LastBackup>;

/**
 * Reads the record that the timer writes after the hook has succeeded: a line with time and file, then the cluster's CA.
 * A backup with a CA that has since been replaced does not count, because no node would accept it.
 */
export function lastGoodBackup(record: string, ca: string, now: number): LastBackup | undefined {
  const [, time, file] = /^(\d+) (\S+)\n/.exec(record) ?? [];
  const isOfCa = certificateFingerprints(record).some((one) => certificateFingerprints(ca).includes(one));
  if (file === undefined || !isOfCa) return undefined;
  return { file, age_seconds: Math.max(0, Math.floor(now - Number(time))) };
}

export function ageText(seconds: number): string {
  if (seconds < 2 * 3600) return `${Math.floor(seconds / 60)} min`;
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} days`;
}

/** The timer spreads the control planes over ten minutes, and a backup and its hook may take half an hour. */
const graceSeconds = 3600;

export const isOverdue = (hours: number, last: LastBackup | undefined): boolean =>
  hours > 0 && (last === undefined || last.age_seconds > hours * 3600 + graceSeconds);

/** For a control plane without a timer, if the inventory does not say whether it wants one. */
export const scheduleOffer: Work = {
  kind: 'optional',
  reason: 'it makes no scheduled backups',
  advice: 'set "backup_hours" to 6 and run "hlb apply", or to 0 to keep it so',
};

/** For a timer whose key the inventory does not name. hlb can neither compare it, nor take that for the wish to remove it. */
export const keylessTimer: Work = {
  kind: 'optional',
  reason: 'it has a timer for backups, and "backup_recipients" has no public key',
  advice: 'add the key, or set "backup_hours" to 0 and run "hlb apply"',
};

export function scheduleWork(hours: number, differs: boolean, last: LastBackup | undefined): Work | undefined {
  const playbook = 'schedule-backups.yml';
  if (differs && hours === 0) return { playbook, reason: 'it has a timer for backups, and "backup_hours" is 0' };
  if (differs) return { playbook, reason: 'its timer for backups is missing, stopped, or differs from the inventory' };
  if (!isOverdue(hours, last)) return undefined;
  const found =
    last === undefined
      ? 'it has no good one with the present CA'
      : `the last good one is ${ageText(last.age_seconds)} old, expected one every ${hours} h`;
  return { playbook, reason: `its backup is overdue: ${found}. See "journalctl -u hlb-backup" there` };
}
