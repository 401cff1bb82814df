import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import { backupObstacle, backupToRestore } from '../../cluster/backup/advice.ts';
import { ownCasIn } from '../../cluster/backup/trust.ts';
import { trustedFile } from '../../cluster/model/backup-places.ts';
import type { ProjectState } from '../../cluster/model/snapshot.ts';
import { poweredOffAt, powerLog } from '../../cluster/shutdown/power-log.ts';
import { tried } from '../../core/result.ts';
import { localFiles } from '../../system/files.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';

type Project = Pick<DescribedHost, 'cluster' | 'controller' | 'shell'>;

/** Lists the files in the folders of the backups, which do not exist before the first one. */
const savedFiles = ({ cluster, controller }: Project): readonly string[] =>
  cluster.backup_folders
    .map((folder) => withHome(controller.home, folder))
    .flatMap((folder) => (tried(() => readdirSync(folder)) ?? []).map((name) => join(folder, name)));

/** Returns the path of the backup that a restore would take. */
export function newestBackup(project: Project): string | undefined {
  const files = savedFiles(project);
  const name = backupToRestore(
    files.map((path) => basename(path)),
    project.shell.clock.now(),
  );
  return files.find((path) => basename(path) === name);
}

/** Reads what the controller knows about the cluster of a host. */
export function projectStateOf(project: Project): ProjectState {
  const { cluster, controller } = project;
  const trusted = localFiles.readFile(join(cluster.inventory_dir, trustedFile)) ?? '';
  const newest = newestBackup(project);
  const log = localFiles.readFile(join(withHome(controller.home, cluster.snapshots), powerLog));
  return {
    poweredOffAt: poweredOffAt(log ?? ''),
    clusterName: cluster.cluster_name,
    backup: newest && basename(newest),
    plainSnapshots: savedFiles(project).filter((path) => /\/etcd-\w+\.db$/.test(path)),
    backupObstacle: backupObstacle(cluster, controller.env('CI')),
    hasIdentity: existsSync(withHome(controller.home, cluster.backup_identity)),
    cas: ownCasIn(trusted, cluster.cluster_name),
  };
}
