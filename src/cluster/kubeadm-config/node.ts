import { plainAddress } from '../../core/address.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Json } from '../../core/value.ts';
import type { Fields } from '../model/differences.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import { commaSeparated, type Flag } from '../model/settings/types.ts';
import { compare, type Comparison, type FieldsByTarget, type NodeTarget } from './comparison.ts';
import { apiServerNames } from './documents.ts';
import {
  type Entry,
  fieldsOf,
  flagEntries,
  flagsIn,
  kubeletConfigIn,
  leaves,
  Mapping,
  pathOf,
  podEntries,
  podIn,
} from './fields.ts';
import type { Component } from '../model/components.ts';
import { filesReadBy, hlbDirectory, type ShippedFile } from './files.ts';
import { contains } from '../model/machine/state.ts';

export const recordPath = (target: NodeTarget): string => `${hlbDirectory}/applied/${target}.json`;

/** The certificates whose names are settings. `phase` is that of `kubeadm init phase certs`. */
export const namedCertificates = [
  { component: 'kube-apiserver', phase: 'apiserver', base: '/etc/kubernetes/pki/apiserver' },
  { component: 'etcd', phase: 'etcd-server', base: '/etc/kubernetes/pki/etcd/server' },
  { component: 'etcd', phase: 'etcd-peer', base: '/etc/kubernetes/pki/etcd/peer' },
] as const;
type CertificatePhase = (typeof namedCertificates)[number]['phase'];

/** The configuration of a node, either as it is on the host or as kubeadm renders it from the inventory. */
export interface Documents {
  readonly manifests: ReadonlyMap<Component, string>;
  readonly kubeletConfig: string;
  readonly kubeletFlags: readonly Flag[];
  readonly certificateNames: ReadonlyMap<CertificatePhase, readonly string[]>;
  /** SHA-256 of shipped files and patches, by their path on the host. */
  readonly hashes: ReadonlyMap<string, string>;
}

/** kubeadm computes these flags when a node joins, and upgrades remove some of them. */
const flagsOfKubeadm = [
  'container-runtime-endpoint',
  'pod-infra-container-image',
  'hostname-override',
  'register-with-taints',
  'node-ip',
  // Nodes that were joined by hand have these. Labels count only when a Node registers, and containerd names the driver.
  'node-labels',
  'cgroup-driver',
];

/** Reads /var/lib/kubelet/kubeadm-flags.env. */
export const kubeletFlagsIn = (text: string): readonly Flag[] =>
  flagsIn((/^KUBELET_KUBEADM_ARGS=(["']?)(.*)\1\s*$/m.exec(text)?.[2] ?? '').split(/\s+/).filter(Boolean));

export const kubeletFlagsText = (flags: readonly Flag[]): string =>
  `KUBELET_KUBEADM_ARGS="${flags.map(({ name, value }) => `--${name}=${value}`).join(' ')}"\n`;

/**
 * Returns the flags that kubeadm's file is to have: those that kubeadm computed, and those of the inventory. A flag that
 * kubelet gets from `elsewhere`, such as KUBELET_EXTRA_ARGS, is in effect already.
 */
export function wantedKubeletFlags(
  node: NodeModel,
  live: readonly Flag[],
  elsewhere: readonly Flag[] = [],
): readonly Flag[] {
  const given = [
    ...(node.node_ips === '' ? [] : [{ name: 'node-ip', value: node.node_ips }]),
    ...node.kubelet_flags,
  ].filter(({ name, value }) => !elsewhere.some((one) => one.name === name && one.value === value));
  const stays = ({ name }: Flag): boolean => flagsOfKubeadm.includes(name) && !given.some((one) => one.name === name);
  return [...live.filter(stays), ...given];
}

export const runningKubeletFlags = (commandLine: readonly string[]): readonly Flag[] =>
  flagsIn(commandLine.slice(commandLine.findIndex((word) => word.includes('kubelet')) + 1));

/** Returns the flags of the running kubelet that come from neither its unit, kubeadm nor the inventory. */
export function foreignKubeletFlags(node: NodeModel, commandLine: readonly string[], ofFile: readonly Flag[]) {
  const known = [...ofFile, ...node.kubelet_flags];
  return runningKubeletFlags(commandLine).filter(
    ({ name, value }) =>
      !['bootstrap-kubeconfig', 'kubeconfig', 'config', ...flagsOfKubeadm].includes(name) &&
      !known.some((one) => one.name === name && one.value === value),
  );
}

export function wantedCertificateNames(cluster: ClusterModel): Documents['certificateNames'] {
  const etcd = cluster.kubeadm_config.etcd?.local;
  return new Map([
    ['apiserver', apiServerNames(cluster)],
    ['etcd-server', etcd?.serverCertSANs ?? []],
    ['etcd-peer', etcd?.peerCertSANs ?? []],
  ]);
}

/**
 * Reports whether kubeadm puts a name into a certificate by itself.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.0/cmd/kubeadm/app/util/pkiutil/pki_helpers.go
 */
function isNameOfKubeadm(cluster: ClusterModel, node: NodeModel, name: string): boolean {
  const own = [node.node_name, node.node_address, 'localhost', '127.0.0.1', '::1'].map(plainAddress);
  if (own.includes(name) || /^kubernetes(\.default(\.svc(\..+)?)?)?$/.test(name)) return true;
  return isServiceAddress(cluster, name);
}

export function isServiceAddress(cluster: Pick<ClusterModel, 'service_subnet'>, name: string): boolean {
  return commaSeparated(cluster.service_subnet).some((range) => contains(range, name));
}

interface Subject {
  readonly cluster: ClusterModel;
  readonly node: NodeModel;
  readonly files: readonly ShippedFile[];
}

/** Returns the fields for those names of a certificate that are settings. */
export const nameEntries = (
  { cluster, node }: Omit<Subject, 'files'>,
  phase: CertificatePhase,
  names: readonly string[],
): readonly Entry[] =>
  names
    .map(plainAddress)
    .filter((name) => !isNameOfKubeadm(cluster, node, name))
    .map((name) => [['certificate', phase, name], true]);

const hashEntries = (hashes: Documents['hashes']): readonly Entry[] =>
  [...hashes].map(([path, hash]) => [['file', path], hash]);

/** Returns the fields of every configuration of a node, or the name of the document that cannot be read. */
export function nodeFields(
  { cluster, node, files }: Subject,
  documents: Documents,
): Result<ReadonlyMap<NodeTarget, Fields>, string> {
  const all = new Map<NodeTarget, Fields>();
  for (const [component, manifest] of documents.manifests) {
    const pod = podIn(manifest);
    if (pod === undefined) return err(`the manifest of ${component}`);
    const read = filesReadBy(cluster, component, files).map(({ path }) => path);
    const names = namedCertificates
      .filter((certificate) => certificate.component === component)
      .flatMap(({ phase }) => nameEntries({ cluster, node }, phase, documents.certificateNames.get(phase) ?? []));
    const hashes = hashEntries(new Map([...documents.hashes].filter(([path]) => read.includes(path))));
    all.set(component, fieldsOf([...podEntries(pod), ...names, ...hashes]));
  }
  // /var/run is a link to /run, and kubeadm by hand names the socket of containerd through it.
  const config = kubeletConfigIn(documents.kubeletConfig.replace('unix:///var/run/', 'unix:///run/'), Mapping);
  if (config === undefined) return err("kubelet's configuration");
  const flags = documents.kubeletFlags.filter(({ name }) => name === 'node-ip' || !flagsOfKubeadm.includes(name));
  all.set('kubelet', fieldsOf([...leaves(config), ...flagEntries(flags)]));
  all.set('files', fieldsOf(hashEntries(documents.hashes)));
  return ok(all);
}

const isFile = (field: string): boolean => pathOf(field)[0] === 'file';

/** Compares each configuration of a node, in the order in which configure.yml applies them. */
export function compareNode(fields: FieldsByTarget<NodeTarget>): readonly Comparison<NodeTarget>[] {
  const shipped = fields.applied.get('files') ?? new Map<string, Json>();
  const isRead = (field: string): boolean =>
    [...fields.wanted].some(([target, wanted]) => target !== 'files' && wanted.has(field));
  return [...fields.wanted].map(([target, wanted]) => {
    const live = fields.live.get(target) ?? new Map<string, Json>();
    const recorded = fields.applied.get(target);
    if (target === 'files') {
      const all = compare(target, { live, wanted, applied: recorded });
      return { ...all, differences: all.differences.filter(({ field }) => !isRead(field)) };
    }
    // kubelet does not watch its files.
    if (target === 'kubelet') return compare(target, { live, wanted, applied: recorded }, () => true);
    // A component begins to read a file that hlb shipped earlier, or stops reading one.
    const applied =
      recorded && new Map([...shipped, ...recorded].filter(([field]) => !isFile(field) || wanted.has(field)));
    return compare(target, { live, wanted, applied }, isFile);
  });
}

/** Another policy of these managers of kubelet needs a node without pods, and without the manager's checkpoint. */
const checkpoints: Readonly<Record<string, string>> = {
  cpuManagerPolicy: '/var/lib/kubelet/cpu_manager_state',
  memoryManagerPolicy: '/var/lib/kubelet/memory_manager_state',
};

/**
 * Returns the checkpoints of kubelet that changed fields make invalid.
 * https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/#changing-the-cpu-manager-policy
 */
export const invalidCheckpoints = (changes: readonly { readonly field: string }[]): readonly string[] =>
  changes.flatMap(({ field }) => checkpoints[pathOf(field)[1] ?? ''] ?? []);
