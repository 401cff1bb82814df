import { join } from 'node:path';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import type { ClusterModel } from '../model/settings/model.ts';
import { setOf, titleOf } from '../offline/select.ts';
import { parseTarget } from '../offline/system.ts';
import { heldPackages, kubernetesRepository } from '../machine/package-repository.ts';
import { armored, publicKeysIn } from '../../modules/lib/openpgp.ts';
import { type Target, toolOf } from './job.ts';
import type { PackageRequest } from './package-tool.ts';
import { failure } from './problem.ts';
import { download, must, newDirectory, type Tools } from './tools.ts';
import { withoutLogin } from '../../core/address.ts';
import { fullImageName } from '../model/image-name.ts';
import { withSnapshotTool } from '../etcd/snapshot-tool.ts';
import { etcdFollowsKubernetes, withEtcdPatch } from '../releases/etcd-patch.ts';
import { imageConfiguration } from '../offline/kubeadm.ts';

/** Downloads the key of the Kubernetes packages, and checks it by its fingerprint, as a node does. */
async function trustedRepository(tools: Tools, cluster: ClusterModel, { system }: Target) {
  const { url, keyUrl, laterKeyUrls, fingerprints } = kubernetesRepository(
    cluster,
    system.family === 'rhel' ? 'rpm' : 'deb',
  );
  const key = join(newDirectory(tools), 'kubernetes.asc');
  const keysAt = (from: string) => download(tools, from, key).then(() => publicKeysIn(readFileSync(key)));
  const first = await keysAt(keyUrl);
  if (first?.fingerprints.every((one) => fingerprints.includes(one)) !== true)
    throw failure(
      `Expected the signing key ${fingerprints.join(' or ')} at ${withoutLogin(keyUrl)}, found ${first?.fingerprints.join(' and ') ?? 'no OpenPGP key'}`,
      'If the owner of the repository has announced another key, add it to "kubernetes_key_fingerprints"',
    );
  let best = first;
  for (const later of laterKeyUrls) {
    if (best.expires * 1000 > tools.now) break;
    // That version may not exist yet.
    const copy = await keysAt(later).catch(() => undefined);
    if (copy?.fingerprints.join() === best.fingerprints.join() && copy.expires > best.expires) best = copy;
  }
  writeFileSync(key, armored(best));
  return { url, key };
}

async function requestOf(
  tools: Tools,
  cluster: ClusterModel,
  target: Target,
  names: readonly string[],
  ofKubernetes: readonly string[],
): Promise<PackageRequest> {
  if (ofKubernetes.length === 0) return { ...target, names, kubernetes: undefined };
  const repository = await trustedRepository(tools, cluster, target);
  return { ...target, names, kubernetes: { version: cluster.kubernetes_version, names: ofKubernetes, repository } };
}

/** Collects a repository with these packages, those of Kubernetes unless `kubernetes` is empty, and all dependencies. */
export async function collectPackages(
  tools: Tools,
  cluster: ClusterModel,
  target: Target,
  kubernetes: string,
  wanted: readonly string[],
): Promise<void> {
  const { folder } = tools;
  const { system } = target;
  const known = setOf(folder.contents(), system.name, kubernetes);
  if (known !== undefined && wanted.every((name) => known.names.includes(name)) && (await folder.isIntact(known.files)))
    return;
  tools.say(`packages for ${titleOf({ system: system.name, kubernetes })}`);
  const names = [...new Set([...(known?.names ?? []), ...wanted])].sort();
  const request = await (kubernetes === ''
    ? requestOf(tools, cluster, target, names, [])
    : requestOf(tools, cluster, target, [...names, 'cri-tools'], heldPackages));
  const place = `packages/${system.name}/${kubernetes || 'distribution'}`;
  await folder.withPartial(async (directory) => {
    const repository = join(directory, 'packages');
    mkdirSync(repository);
    await toolOf(system).download(tools, request, repository);
    await toolOf(system).index(tools, repository);
    folder.move(repository, place);
  });
  const paths = readdirSync(join(folder.path, place), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${place}/${name}`,
  );
  const files = [];
  for (const path of paths.sort())
    if (statSync(join(folder.path, path)).isFile()) files.push(await folder.stored(path));
  const others = folder.contents().packages.filter((set) => set !== known);
  folder.record({ packages: [...others, { system: system.name, kubernetes, names, folder: place, files }] });
}

/** Returns a kubeadm of the cluster's version that runs on this machine: from the folder, or else from the repository. */
async function localKubeadm(tools: Tools, cluster: ClusterModel, target: Target): Promise<string> {
  const { folder } = tools;
  const { distribution, version, family } = target.system;
  const own = parseTarget(`${distribution}-${version}-${tools.architecture}`);
  if (own === undefined)
    throw failure(
      `Expected a machine with amd64 or arm64, on which kubeadm can run, found ${tools.architecture}`,
      'Collect on another machine',
    );
  const system = { ...own, family };
  const set = setOf(folder.contents(), system.name, cluster.kubernetes_version);
  const isCollected = set !== undefined && (await folder.isIntact(set.files));
  const directory = isCollected ? join(folder.path, set.folder) : newDirectory(tools);
  if (!isCollected)
    await toolOf(system).download(
      tools,
      await requestOf(tools, cluster, { ...target, system }, [], ['kubeadm']),
      directory,
    );
  const unpacked = newDirectory(tools);
  const name = readdirSync(directory).find((one) => /^kubeadm[_-]\d/.test(one)) ?? 'kubeadm';
  await toolOf(system).unpack(tools, join(directory, name), unpacked);
  return join(unpacked, 'usr/bin/kubeadm');
}

export async function kubeadmImages(tools: Tools, cluster: ClusterModel, target: Target): Promise<readonly string[]> {
  const kubeadm = await localKubeadm(tools, cluster, target);
  const file = join(newDirectory(tools), 'kubeadm.yaml');
  writeFileSync(file, imageConfiguration(cluster));
  const printed = await must(tools, {
    argv: [kubeadm, 'config', 'images', 'list', '--config', file],
    failed: 'Cannot list the images of Kubernetes',
    help: 'Check "imageRepository", "dns" and "etcd" in "kubeadm_config"',
  });
  const listed = printed.trim().split('\n');
  const images = etcdFollowsKubernetes(cluster) ? withEtcdPatch(listed, cluster.kubernetes_version) : listed;
  return withSnapshotTool(images).map(fullImageName);
}
