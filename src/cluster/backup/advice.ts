import { z } from 'zod';
import { isComplete } from '../model/remedies.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import type { NodeState, ProjectState } from '../model/snapshot.ts';
import { authorityFiles, timeInName } from './contents.ts';

/**
 * Returns the backup that `hlb restore` takes without a name. A complete one comes first, because only its origin can be
 * verified. The name gives the time, which a copy keeps. `now` is in milliseconds since the epoch: a later time does not count.
 */
export function backupToRestore(names: readonly string[], now: number): string | undefined {
  const own = names
    .filter((name) => /\.(db|tar\.gz\.age)$/.test(name) && timeInName(name) <= now)
    .toSorted((one, other) => timeInName(one) - timeInName(other));
  return own.findLast(isComplete) ?? own.at(-1);
}

/** Returns why this controller cannot save a backup that is encrypted and lasts. `ci` is the variable CI of its environment. */
export function backupObstacle(
  { backup_recipients, defaulted }: Pick<ClusterModel, 'backup_recipients' | 'defaulted'>,
  ci = '',
): string | undefined {
  if (backup_recipients.length === 0)
    return 'Expected a public key in "backup_recipients" to encrypt the backup, found none. Run "hlb backup" once in a terminal, which makes a key and adds it to the inventory, or add one from "age-keygen"';
  if (defaulted.includes('snapshots') && !/^(0|false|)$/i.test(ci))
    return 'Expected a lasting folder for the backup, found that "snapshots" is not set on a CI runner, whose disk disappears. Set "snapshots" to a folder that the pipeline keeps';
  return undefined;
}

/** What playbooks know about backups, as `hlb_survey.backup`. */
export const BackupState = z.object({
  /** The backup that a restore takes without a name; empty if there is none. */
  file: z.string(),
  /** Why no backup can be saved; empty if one can. */
  obstacle: z.string(),
  /** The files of CAs that no control plane has, as with an external CA or an external etcd. */
  absent: z.array(z.string()),
  /** The paths of the snapshots on the controller that are not encrypted. */
  plain: z.array(z.string()),
});
export type BackupState = z.output<typeof BackupState>;

export function backupStateOf(
  project: ProjectState,
  controlPlanes: readonly NodeState[],
  hasExternalEtcd: boolean,
): BackupState {
  const isExternal = (path: string): boolean =>
    (hasExternalEtcd && path.includes('/etcd/')) ||
    controlPlanes.every(({ health }) => health?.external_keys?.includes(path));
  const [restored] = controlPlanes.flatMap(({ open_operation: open }) => (open?.kind === 'restore' ? open.file : []));
  return {
    file: restored ?? project.backup ?? '',
    obstacle: project.backupObstacle ?? '',
    absent: controlPlanes.length === 0 ? [] : authorityFiles.filter(isExternal),
    plain: [...project.plainSnapshots],
  };
}
