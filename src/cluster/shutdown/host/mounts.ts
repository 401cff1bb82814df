import { command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { run } from '../../../modules/contract/change.ts';

export const mountsQuery = command(['cat', '/proc/self/mountinfo']);

/** https://man7.org/linux/man-pages/man5/proc_pid_mountinfo.5.html */
function mountsIn(mountinfo: string) {
  return mountinfo.split('\n').map((line) => {
    const [, , device, , escaped = ''] = line.split(' ');
    const path = escaped.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 8)));
    const uid = /\/pods\/([0-9a-f-]{36})\/volume(?:s|-subpaths)\//.exec(path)?.[1];
    return { device, path, uid, isMemory: line.includes(' - tmpfs ') };
  });
}

/**
 * Returns the mounts of the pods that do not run, the newest first. A volume that is still mounted when its storage stops
 * would keep unwritten data, and make the machine hang. A driver mounts a disk once more under "plugins", for all pods of the node.
 */
export function unusedMounts(mountinfo: string, isUsed: (uid: string) => boolean): readonly string[] {
  // kubelet holds a raw block volume open with a loop device, and it has no file system to unmount.
  const all = mountsIn(mountinfo).filter(({ isMemory, path }) => !isMemory && !path.includes('/volumeDevices/'));
  const used = new Set(all.flatMap(({ uid, device }) => (uid !== undefined && isUsed(uid) ? [device] : [])));
  return all
    .filter(({ uid, path, device }) =>
      uid === undefined ? path.includes('/plugins/kubernetes.io/') && !used.has(device) : !isUsed(uid),
    )
    .map(({ path }) => path)
    .toReversed();
}

/** A path can be listed twice, if mounts propagate, and one umount may remove both. */
export const unmount = (paths: readonly string[]): Change =>
  run(
    ['sh', '-c', 'sync; for path; do umount -- "$path" || ! mountpoint -q -- "$path" || exit; done', 'sh', ...paths],
    {
      summary: `write all data to disk${paths.length > 0 ? ', and unmount the volumes of the stopped pods' : ''}`,
      timeoutMs: 600_000,
    },
  );
