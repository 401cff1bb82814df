import { cpSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { link, put } from '../files.ts';
import { addBusybox, etcdImage, imagePath } from '../images.ts';
import { copyLibc, copyProgram, libraryFolder } from '../libraries.ts';
import { buildImage, type ImageSpec } from '../oci.ts';
import type { LabIo } from '../options.ts';
import { must } from '../run.ts';
import { neededImages, programs } from './programs.ts';

/** The programs that install from conda-forge, the fastest first. They take the same arguments. */
export const condaPrograms = ['micromamba', 'mamba', 'conda'] as const;

/**
 * Fills `to` with a release from conda-forge, which has programs but no images. The images are built here, with etcd and
 * iptables from the Debian tree.
 */
export async function buildRelease(
  conda: string,
  version: string,
  tree: string,
  to: string,
  { env }: LabIo,
): Promise<void> {
  const prefix = join(to, 'installed');
  const packages = [...['server', 'node', 'client'].map((name) => `kubernetes-${name}=${version.slice(1)}`), 'coredns'];
  await must(conda, ['create', '-y', '-q', '-p', prefix, '--override-channels', '-c', 'conda-forge', ...packages], {
    env,
  });
  const bin = join(prefix, 'bin');
  for (const name of programs) cpSync(join(bin, name), join(to, 'bin', name), { dereference: true });
  for (const reference of await neededImages(to, version))
    await buildImage(join(to, 'images'), imageOf(reference, bin, tree));
  rmSync(prefix, { recursive: true });
}

function imageOf(reference: string, bin: string, tree: string): ImageSpec {
  const [name = ''] = basename(reference).split(':');
  if (name === 'etcd') return etcdImage(tree, reference);
  return {
    references: [reference],
    config: { Env: [imagePath], Entrypoint: name === 'coredns' ? ['/coredns'] : [] },
    createdBy: `hlb lab: ${name} of conda-forge`,
    fill: async (root) => {
      await link(join(bin, name), join(root, 'usr/local/bin', name));
      copyLibc(tree, root);
      if (name === 'kube-proxy') await addPacketFilters(tree, root);
      if (name === 'coredns') {
        await addBusybox(tree, root);
        put(root, 'coredns', corednsScript, 0o755);
      }
    },
  };
}

/** conda-forge has CoreDNS 1.8, which does not know `disable` in the `cache` of kubeadm's Corefile. */
const corednsScript = `#!/bin/busybox sh
/bin/busybox sed '/^ *disable /d' /etc/coredns/Corefile > /dev/shm/Corefile
exec /usr/local/bin/coredns -conf /dev/shm/Corefile
`;

/** Adds the programs that kube-proxy runs in the modes iptables and nftables. */
async function addPacketFilters(tree: string, root: string): Promise<void> {
  for (const name of ['xtables-nft-multi', 'nft']) await copyProgram(tree, `/usr/sbin/${name}`, root);
  for (const family of ['iptables', 'ip6tables'])
    for (const verb of ['', '-save', '-restore'])
      symlinkSync('xtables-nft-multi', join(root, 'usr/sbin', family + verb));
  // iptables loads its extensions when it needs them.
  const extensions = join(libraryFolder, 'xtables');
  cpSync(join(tree, extensions), join(root, extensions), { recursive: true, verbatimSymlinks: true });
}
