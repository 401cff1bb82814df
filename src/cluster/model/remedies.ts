import { advised } from './advised.ts';
import type { Work } from './finding.ts';
import type { NodeView } from './rule.ts';
import type { ProjectState } from './snapshot.ts';

/** The remedies that the rules of several rooms advise. */

/** Reports whether a file name is that of a complete backup, and not of a plain snapshot of etcd. */
export const isComplete = (name: string): boolean => name.endsWith('.age');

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

/** Advises to replace the member of etcd, if the API server of another host shows that etcd works without it. */
export function replacingMember({ node, contact }: NodeView, reason: string): Work {
  if (contact === undefined || contact === node.name) return { kind: 'broken', reason };
  return {
    kind: 'broken',
    playbook: 'remove-control-plane.yml',
    limit: node.name,
    reason: `${reason}. The other members have all data, so you can take the host out of the cluster; "hlb plan" then shows how it joins again`,
  };
}
