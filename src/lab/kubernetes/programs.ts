import { join } from 'node:path';
import { withSnapshotTool } from '../../cluster/etcd/snapshot-tool.ts';
import { etcdBefore, etcdTagOf, withEtcdPatch } from '../../cluster/releases/etcd-patch.ts';
import { must } from '../run.ts';

/** The programs that every release has in its `bin/`. */
export const programs = ['kubelet', 'kubeadm', 'kubectl'] as const;

/** Returns the references of the images that the kubeadm in `folder` needs, without the pause image, which the lab builds. */
export async function neededImages(folder: string, version: string): Promise<readonly string[]> {
  const listed = await must(join(folder, 'bin/kubeadm'), ['config', 'images', 'list', '--kubernetes-version', version]);
  const images = listed.split('\n').filter((reference) => reference !== '' && !reference.includes('/pause:'));
  return withSnapshotTool(withEtcdPatch(images, version));
}

/** Reports whether an image is the patch release that etcd gets before its next series. */
export const isOnlyForUpgrades = (reference: string): boolean =>
  Object.values(etcdBefore).some((version) => reference.endsWith(`/etcd:${etcdTagOf(version)}`));
