import { fullImageName } from '../model/image-name.ts';

/** The program that checks and restores the snapshots of an etcd, and the image that has it. */
export interface SnapshotTool {
  readonly program: 'etcdctl' | 'etcdutl';
  /** A full name, as ctr needs it. */
  readonly image: string;
}

/** Matches an image whose etcdctl has the snapshot commands. It is also a pattern of "grep -E". */
export const imageWithEtcdctl = /:v?3\.5\./;

/**
 * Kubernetes built the images before 3.5.23-0 and 3.6.5-0 itself, with only etcd and etcdctl. In 3.5, etcdctl has the
 * commands of etcdutl. In 3.6 it has lost them, so those versions need etcd's own image, which is in the same repository.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.3/cluster/images/etcd/Makefile
 */
export function snapshotToolOf(etcdImage: string): SnapshotTool {
  const image = fullImageName(etcdImage);
  const [, repository, tag = ''] = /^([^@]*):([^/@:]*)(?:@.*)?$/.exec(etcdImage) ?? [];
  if (imageWithEtcdctl.test(`:${tag}`)) return { program: 'etcdctl', image };
  const version = /^(3\.6\.[0-4])-\d+$/.exec(tag)?.[1];
  return { program: 'etcdutl', image: version === undefined ? image : fullImageName(`${repository}:v${version}`) };
}

/** Adds to a list of kubeadm's images the one that the snapshots of its etcd need, if that is another. */
export function withSnapshotTool(images: readonly string[]): readonly string[] {
  const tools = images
    .filter((image) => /\/etcd:[^/]*$/.test(image))
    .flatMap((etcd) => [snapshotToolOf(etcd).image].filter((tool) => tool !== fullImageName(etcd)));
  return [...images, ...tools];
}
