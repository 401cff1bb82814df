import upstream from './upstream-releases.json' with { type: 'json' };

/** A version such as v1.34.9. */
export interface KubernetesVersion {
  readonly minor: number;
  readonly patch: number;
}

/** Returns the first version in a text, such as "Kubernetes v1.34.9" or an image tag; undefined if there is none. */
export function versionIn(text: string): KubernetesVersion | undefined {
  const [, minor, patch] = /(?:^|[^\d.])v?1\.(\d+)\.(\d+)/.exec(text) ?? [];
  return minor === undefined ? undefined : { minor: Number(minor), patch: Number(patch) };
}

/** NaN if the text has no version of Kubernetes. */
export const minorOf = (text: string): number => versionIn(text)?.minor ?? Number.NaN;

export const versionText = ({ minor, patch }: KubernetesVersion): string => `v1.${minor}.${patch}`;

/** Reports whether two texts name the same version, whatever their prefixes and suffixes. */
export function sameVersion(one: string, other: string): boolean {
  const [first, second] = [versionIn(one), versionIn(other)];
  return first !== undefined && second !== undefined && versionText(first) === versionText(second);
}

/** Returns the first three numbers in a text, such as "containerd v1.7.24~ds1" or "3.6.5-0"; undefined without them. */
export function numbersIn(text: string): readonly [number, number, number] | undefined {
  const [, major, minor, patch] = /(\d+)\.(\d+)\.(\d+)/.exec(text) ?? [];
  return major === undefined ? undefined : [Number(major), Number(minor), Number(patch)];
}

/** Reports whether a version of any program is older than another. A text without a version is neither. */
export function isOlder(one: string, other: string): boolean {
  const [first, second] = [numbersIn(one), numbersIn(other)];
  if (first === undefined || second === undefined) return false;
  return (first[0] - second[0] || first[1] - second[1] || first[2] - second[2]) < 0;
}

/** Returns the series of a version, such as "3.6" for "3.6.5-0"; empty for a text without a version. */
export const seriesOf = (text: string): string => numbersIn(text)?.slice(0, 2).join('.') ?? '';

/** The programs that take flags from the inventory. */
export type Program = 'kubelet' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'etcd';

/** What a minor version of Kubernetes comes with, needs and no longer has. `npm run upstream` reads it from upstream's files. */
export interface UpstreamRelease {
  readonly minor: number;
  /** The tags and the commit that the row was read at. */
  readonly sources: string;
  /** The newest version that hlb knows. A longer upgrade goes through it if no package repository names one. */
  readonly patch: string;
  /** The day of the last patches. */
  readonly endOfLife: string;
  /** The series of etcd and the tag of the pause image that kubeadm installs. */
  readonly etcd: string;
  readonly pause: string;
  /** The first version of each series that containerd recommends, oldest first. */
  readonly containerd: readonly string[];
  /** The feature gates that accept only one value, such as "SidecarContainers=true". */
  readonly lockedGates: readonly string[];
  /** The names that the version before still had. `kubeadmGates` are the feature gates of kubeadm itself. */
  readonly removed: Readonly<Record<'featureGates' | 'kubeadmGates' | 'apis', readonly string[]>>;
}

type Flags = Readonly<Partial<Record<Program, readonly string[]>>>;

export interface Release extends UpstreamRelease {
  /** Whether kubelet starts on cgroup v1 without `failCgroupV1: false`: https://kep.k8s.io/5573 */
  readonly cgroupV1: boolean;
  /** The flags that this version is the first to reject. A flag may end in "*". */
  readonly removedFlags: Flags;
}

const words = (text: string): readonly string[] => text.split(/\s+/);

/** By minor version. No file of upstream lists all flags: its reference pages omit the hidden ones, and lag behind. */
const removedFlags: Readonly<Record<number, Flags>> = {
  33: { 'kube-apiserver': ['cloud-config', 'cloud-provider'] },
  34: {
    kubelet: ['cloud-config', 'register-schedulable'],
    // https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
    etcd: ['enable-v2', 'experimental-enable-v2v3', 'proxy', 'proxy-*'],
  },
  35: { kubelet: ['pod-infra-container-image'] },
  37: {
    // The flags of cAdvisor: https://github.com/kubernetes/kubernetes/pull/139870
    kubelet: words(`application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace
      enable-load-reader event-storage-age-limit event-storage-event-limit global-housekeeping-interval
      log-cadvisor-usage machine-id-file storage-driver-*`),
    'kube-controller-manager': ['concurrent-service-syncs'],
    // https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
    etcd: ['experimental-*'],
  },
};

/** v1.31 has no list of its feature gates, so the generated table lacks those that v1.32 has removed. */
const gatesRemovedIn32 = words(`CloudDualStackNodeIPs DRAControlPlaneController HPAContainerMetrics KMSv2 KMSv2KDF
  LegacyServiceAccountTokenCleanUp MinDomainsInPodTopologySpread NewVolumeManagerReconstruction
  NodeOutOfServiceVolumeDetach PodHostIPs ServerSideApply ServerSideFieldValidation StableLoadBalancerNodeSet
  ValidatingAdmissionPolicy ZeroLimitedNominalConcurrencyShares`);

/** The minor versions that hlb knows, oldest first. */
export const releases: readonly Release[] = upstream.releases.map((row: UpstreamRelease) => ({
  ...row,
  cgroupV1: row.minor < 35,
  removedFlags: removedFlags[row.minor] ?? {},
  removed: row.minor === 32 ? { ...row.removed, featureGates: gatesRemovedIn32 } : row.removed,
}));

/** Returns the row of a version such as "v1.34.3". For a version outside the table, it is the nearest row. */
export function releaseOf(version: string): Release {
  const minor = versionIn(version)?.minor ?? Number.POSITIVE_INFINITY;
  return releases.reduce((found, release) => (release.minor <= minor ? release : found));
}

/**
 * Returns the oldest containerd with which the kubelet of a version starts. It needs version 1 of the CRI, and from v1.38 on
 * the call RuntimeConfig: https://github.com/kubernetes/kubernetes/pull/139122
 */
export const oldestContainerd = (version: string): string =>
  (versionIn(version)?.minor ?? 0) < 38 ? '1.6.0' : '2.0.0';

/** The version that `hlb init` writes. It is raised only together with a run of the suite "newest" on that version. */
export const versionOfNewClusters = 'v1.36.3';

/** The version of inventories that name none. It never changes, or a release of hlb would upgrade their clusters. */
export const defaultVersion = 'v1.34.9';
