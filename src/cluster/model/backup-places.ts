import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';

/** Where the controller keeps backups and their key. Both lie outside the project, which "git clean" or a new clone empties. */

/** One key serves all projects of a user, so there is one file to keep a copy of. */
export const defaultKeyFile = '~/.config/hlb/backup-key.txt';

/**
 * Returns the folders with the backups of a cluster: new ones go to the first. Clusters of different projects may share a
 * name, and one would remove the backups of the other, so the default has a hash of the project's folder.
 */
export function backupFolders(
  stated: string | undefined,
  cluster: string,
  inventoryDir: string,
): [string, ...string[]] {
  if (stated !== undefined) return [fromInventory(inventoryDir, stated)];
  const project = createHash('sha256').update(inventoryDir).digest('hex').slice(0, 8);
  return [`~/.local/share/hlb/backups/${cluster}-${project}`, join(inventoryDir, 'snapshots', cluster)];
}

export const fromInventory = (inventoryDir: string, path: string): string =>
  path.startsWith('~/') ? path : resolve(inventoryDir, path);

/** The file beside the inventory with the CAs that the project vouches for. Inventory folders ignore its extension. */
export const trustedFile = 'trusted-cas.txt';
