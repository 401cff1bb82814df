import { posix } from 'node:path';
import { type Component, componentsIn } from '../model/components.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import { minorOf } from '../model/versions.ts';
import { flagOrderPatches } from './flag-order.ts';
import { gracePeriodSeconds } from './graceful-shutdown.ts';

/** Holds the patches of a node and the record of what hlb applied to it. Everything in it belongs to hlb. */
export const hlbDirectory = '/etc/kubernetes/hlb';
/** The cluster does not remember patches, so every init, join and upgrade is given this directory. */
export const patchesDirectory = `${hlbDirectory}/patches`;

/** A file of `control_plane_files`, by its path on the host. */
export interface ShippedFile {
  readonly path: string;
  /** Empty if the file is too large to name other files. */
  readonly text: string;
}

export interface Patch {
  readonly name: string;
  readonly text: string;
}

/** https://github.com/kubernetes/kubernetes/pull/138090 */
export const proxyPatchTarget = 'kubeproxydaemonset';
export const patchesProxy = (kubeadm: string): boolean => minorOf(kubeadm) >= 37;

type Section = NonNullable<ClusterModel['kubeadm_config']['scheduler']>;
export type Volume = NonNullable<Section['extraVolumes']>[number];

/** Returns the part of `kubeadm_config` that configures a component. */
export function sectionOf(
  { kubeadm_config: config }: ClusterModel,
  component: Component,
): Pick<Section, 'extraArgs' | 'extraEnvs' | 'extraVolumes'> {
  const sections = {
    etcd: { extraArgs: config.etcd?.local?.extraArgs ?? [], extraEnvs: config.etcd?.local?.extraEnvs ?? [] },
    'kube-apiserver': config.apiServer,
    'kube-controller-manager': config.controllerManager,
    'kube-scheduler': config.scheduler,
  };
  return sections[component] ?? {};
}

const isBelow = (path: string, directory: string): boolean => !posix.relative(directory, path).startsWith('..');

/**
 * Returns the files that a component reads: those that its flags name or its volumes hold, and those that such a file
 * names in turn, as an admission configuration does.
 */
export function filesReadBy<File extends ShippedFile>(
  cluster: ClusterModel,
  component: Component,
  files: readonly File[],
): readonly File[] {
  const { extraArgs = [], extraVolumes = [] } = sectionOf(cluster, component);
  const read = new Set(
    files.filter(
      ({ path }) =>
        extraArgs.some(({ value }) => value.split(',').includes(path)) ||
        extraVolumes.some(({ hostPath }) => isBelow(path, hostPath)),
    ),
  );
  // A set visits the members that are added while it is iterated.
  for (const { text } of read) for (const file of files) if (text.includes(posix.basename(file.path))) read.add(file);
  return files.filter((file) => read.has(file));
}

/**
 * Returns the volumes that a component needs beside its `extraVolumes`: for the files that it reads, and for the audit
 * log, which would otherwise be lost with the container. `more` are further files to mount.
 */
export function addedVolumes(
  cluster: ClusterModel,
  component: Component,
  files: readonly ShippedFile[],
  more: readonly string[] = [],
): readonly Volume[] {
  const { extraArgs = [], extraVolumes = [] } = sectionOf(cluster, component);
  // kubeadm mounts the certificates itself, but none for the scheduler and only its own for etcd.
  const ofKubeadm = { etcd: ['/etc/kubernetes/pki/etcd'], 'kube-scheduler': [] };
  const mounted = [
    ...(component === 'etcd' || component === 'kube-scheduler' ? ofKubeadm[component] : ['/etc/kubernetes/pki']),
    ...extraVolumes.map(({ mountPath }) => mountPath),
  ];
  const logs = extraArgs.filter(({ name, value }) => name === 'audit-log-path' && value.startsWith('/'));
  // Kubernetes' own example mounts an audit policy as a single file.
  const read = filesReadBy(cluster, component, files).map(({ path }) => path);
  const needed = [
    ...logs.flatMap(({ value }) => (mounted.includes(value) ? [] : [volumeFor(value, false)])),
    ...[...read, ...more].flatMap((one) => (mounted.includes(one) ? [] : [volumeFor(one, true)])),
  ];
  return needed.filter(({ mountPath }) => {
    const isNew = !mounted.some((directory) => isBelow(mountPath, directory));
    mounted.push(mountPath);
    return isNew;
  });
}

/** Mounts the file's directory, so that a replaced file is seen. /etc/kubernetes itself holds the keys of the cluster. */
function volumeFor(file: string, readOnly: boolean): Volume {
  const isAlone = ['/', '/etc/kubernetes'].includes(posix.dirname(file));
  const path = isAlone ? file : posix.dirname(file);
  // The name must be a DNS label: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/
  const words =
    path
      .replace('/etc/kubernetes', '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  return {
    name: ['hlb', ...words].join('-').slice(0, 63).replace(/-$/, ''),
    hostPath: path,
    mountPath: path,
    readOnly,
    pathType: isAlone ? 'FileOrCreate' : 'DirectoryOrCreate',
  };
}

/**
 * Returns the patches of a node: the operator's, and hlb's own for what kubeadm's cluster-wide configuration cannot
 * hold. kubeadm applies them in the order of their names, so those with "~" come last. Unlike edits, they survive upgrades.
 * https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/control-plane-flags/#patches
 */
export function patchesOf(
  cluster: ClusterModel,
  node: NodeModel,
  given: { readonly patches: readonly Patch[]; readonly files: readonly ShippedFile[] },
): readonly Patch[] {
  const own = (name: string, patch: object): Patch => ({ name, text: `${JSON.stringify(patch, null, 2)}\n` });
  const ofKubelet = [
    ...given.patches.filter(({ name }) => name.startsWith('kubeletconfiguration')),
    ...(Object.keys(node.kubelet_config).length === 0
      ? []
      : [own('kubeletconfiguration~hlb+merge.json', node.kubelet_config)]),
  ];
  if (!node.is_control_plane) return ofKubelet;
  // etcd has no "extraVolumes".
  const volumes = addedVolumes(cluster, 'etcd', given.files);
  const spec = {
    containers: [
      { name: 'etcd', volumeMounts: volumes.map(({ name, mountPath, readOnly }) => ({ name, mountPath, readOnly })) },
    ],
    volumes: volumes.map(({ name, hostPath, pathType }) => ({ name, hostPath: { path: hostPath, type: pathType } })),
  };
  const grace = gracePeriodSeconds(cluster);
  const ofShutdown = { spec: { terminationGracePeriodSeconds: grace } };
  return [
    ...given.patches.filter((patch) => !ofKubelet.includes(patch)),
    ...componentsIn(cluster).flatMap((name) => {
      const { extraEnvs: env = [] } = sectionOf(cluster, name);
      return env.length === 0 ? [] : [own(`${name}~hlb-env+strategic.json`, { spec: { containers: [{ name, env }] } })];
    }),
    ...componentsIn(cluster).flatMap((name) =>
      flagOrderPatches(name, sectionOf(cluster, name).extraArgs ?? []).map(([suffix, patch]) =>
        own(`${name}~hlb-${suffix}`, patch),
      ),
    ),
    ...(grace === undefined ? [] : [own('kube-apiserver~hlb+merge.json', ofShutdown)]),
    ...(volumes.length === 0 ? [] : [own('etcd~hlb+strategic.json', { spec })]),
    ...ofKubelet,
  ];
}
