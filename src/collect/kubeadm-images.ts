import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fullImageName } from '../cluster/containerd/image-name.ts';
import { must, newDirectory, type Tools } from './tools.ts';

/** Asks a kubeadm for the images of a configuration. */
export async function kubeadmImages(tools: Tools, kubeadm: string, configuration: string): Promise<readonly string[]> {
  const file = join(newDirectory(tools), 'kubeadm.yaml');
  writeFileSync(file, configuration);
  const printed = await must(tools, {
    argv: [kubeadm, 'config', 'images', 'list', '--config', file],
    failed: 'Cannot list the images of Kubernetes',
    help: 'Check "imageRepository", "dns" and "etcd" in "kubeadm_config"',
  });
  return printed.trim().split('\n').map(fullImageName);
}
