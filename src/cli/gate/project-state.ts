import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { backupToRestore } from '../../cluster/backup/advice.ts';
import { ownCasIn, trustedFile } from '../../cluster/backup/trust.ts';
import type { ClusterModel } from '../../cluster/settings/model.ts';
import type { ProjectState } from '../../cluster/survey/state.ts';
import { tried } from '../../core/result.ts';
import { localFiles } from '../../system/files.ts';

/** Reads what the project knows about its cluster. `now` is in milliseconds since the epoch. */
export function projectStateOf(cluster: ClusterModel, now: number): ProjectState {
  // The folder does not exist before the first backup.
  const backup = backupToRestore(tried(() => readdirSync(cluster.snapshots)) ?? [], now);
  const trusted = localFiles.readFile(join(cluster.inventory_dir, trustedFile)) ?? '';
  return {
    clusterName: cluster.cluster_name,
    backup,
    hasIdentity: cluster.backup_identity !== '',
    cas: ownCasIn(trusted, cluster.cluster_name),
  };
}
