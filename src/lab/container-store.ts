import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { haproxyTag, kubeVipImage } from '../cluster/model/image-name.ts';
import { cached } from './cache.ts';
import { doubleImages } from './double-images.ts';
import { imageVersions } from './double-names.ts';
import { etcdImage, haproxyImage, imagesVersion, pauseImage } from './images.ts';
import { buildImage } from './oci.ts';
import type { LabIo } from './options.ts';
import type { LabPlaces } from './places.ts';
import { must } from './run.ts';

/**
 * Imports the images below /mnt. The script runs in the host image with the store mounted at /var/lib/containerd, so that
 * the same containerd version fills and uses it.
 */
const importScript = `set -e
containerd --log-level error > /tmp/containerd.log 2>&1 & pid=$!
i=0
until ctr version > /dev/null 2>&1; do
  i=$((i + 1)); [ $i -lt 300 ] || { cat /tmp/containerd.log >&2; exit 1; }
  sleep 0.1
done
for layout in /mnt/*; do tar -C "$layout" -c oci-layout index.json blobs | ctr --namespace k8s.io images import -; done
kill $pid; wait $pid || true
`;

/** Images that kubeadm expects on a node, although no pod of a lab with doubles uses them. */
const idle = ['coredns/coredns:v1.12.1', ...imageVersions.map((version) => `kube-proxy:${version}`)].map(
  (name) => `registry.k8s.io/${name}`,
);

/**
 * Returns a /var/lib/containerd with all images for hosts with test doubles. It is built once, and each host gets a copy that
 * shares its files.
 */
export function containerStore(places: LabPlaces, base: string, tree: string, say: LabIo['say']): Promise<string> {
  return cached(
    places,
    'store',
    [imagesVersion, haproxyTag, kubeVipImage, basename(base), basename(tree)],
    async (store) => {
      say('Building the container images of the test doubles (about 10 s, once)');
      chmodSync(store, 0o711);
      const images = mkdtempSync(join(places.cache, 'store-images.'));
      const newest = await haproxyImage(tree, [haproxyTag, 'lts', 'latest']);
      // The haproxy of Debian 12 is older, so that tests can replace one image by another.
      const others = [await haproxyImage(base, [])].filter(({ references }) => references[0] !== newest.references[0]);
      const etcd = etcdImage(tree, 'registry.k8s.io/etcd:3.6.5-0');
      for (const image of [newest, ...others, etcd, pauseImage(tree, idle), ...doubleImages(base)])
        await buildImage(images, image);
      await must('systemd-nspawn', [
        `--directory=${base}`,
        '--read-only',
        '--quiet',
        '--register=no',
        '--keep-unit',
        '--as-pid2',
        '--capability=all',
        '--system-call-filter=@keyring bpf',
        '--tmpfs=/tmp',
        `--bind=${store}:/var/lib/containerd`,
        `--bind-ro=${images}:/mnt`,
        '/bin/sh',
        '-c',
        importScript,
      ]).finally(() => rmSync(images, { recursive: true }));
    },
  );
}
