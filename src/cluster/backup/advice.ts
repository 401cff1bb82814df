import { advised } from '../judge/advised.ts';
import type { Work } from '../judge/finding.ts';
import type { ProjectState } from '../survey/state.ts';

const isComplete = (name: string): boolean => name.endsWith('.age');

/**
 * Returns the backup that `hlb restore` takes without a name. A complete one comes first, because only its origin can be
 * verified. `now` is in milliseconds since the epoch: a name with a later time does not count.
 */
export function backupToRestore(names: readonly string[], now: number): string | undefined {
  const latest = `etcd-${new Date(now).toISOString().replaceAll(/[-:]|\.\d+/g, '')}~`;
  const own = names.filter((name) => /^etcd-\d{8}T\d{6}Z\.(db|tar\.gz\.age)$/.test(name) && name < latest).toSorted();
  return own.findLast(isComplete) ?? own.at(-1);
}

/** Advises the restore of etcd. It names a playbook only if the project has all that the playbook needs. */
export function restoring({ backup, hasIdentity }: ProjectState, cause: string): Work {
  if (backup === undefined)
    return {
      kind: 'broken',
      reason: `${cause}. Only a backup brings the data back, and the project has none`,
      advice: 'copy a backup to this machine, and run: hlb restore FILE',
    };
  const reason = `${cause}. Restore the backup ${backup}, which loses all later changes`;
  if (isComplete(backup) && !hasIdentity)
    return {
      kind: 'broken',
      reason,
      advice: advised`with its private key, run: hlb restore ${backup} --identity FILE`,
    };
  const restore = { kind: 'broken', playbook: 'etcd-restore.yml', vars: { snapshot: backup } } as const;
  return isComplete(backup)
    ? { ...restore, reason }
    : {
        ...restore,
        allow: 'backup/unverified',
        reason: `${reason}. It is a plain snapshot, so use it only if nobody else could have written it`,
      };
}
