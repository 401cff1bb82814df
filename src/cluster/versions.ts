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

export const versionText = ({ minor, patch }: KubernetesVersion): string => `v1.${minor}.${patch}`;

/** Compares two versions. The result is negative if the first is older. */
export function compareVersions(one: KubernetesVersion, other: KubernetesVersion): number {
  return one.minor - other.minor || one.patch - other.patch;
}

/** Reports whether two texts name the same version, whatever their prefixes and suffixes. */
export function sameVersion(one: string, other: string): boolean {
  const [first, second] = [versionIn(one), versionIn(other)];
  return first !== undefined && second !== undefined && compareVersions(first, second) === 0;
}

/**
 * Returns why a control plane must not be upgraded to a version, by the rules of Kubernetes: one minor version at a
 * time and never back, kubelets at most three minor versions behind and never ahead, and kubeadm of the new minor
 * version.
 * https://kubernetes.io/releases/version-skew-policy/
 */
export function upgradeProblems(of: {
  readonly wanted: KubernetesVersion;
  readonly cluster: KubernetesVersion;
  /** Undefined if the upgrade installs kubeadm later. */
  readonly kubeadm: KubernetesVersion | undefined;
  readonly kubelets: readonly { readonly node: string; readonly version: KubernetesVersion }[];
}): readonly string[] {
  const { wanted, cluster, kubeadm, kubelets } = of;
  const to = versionText(wanted);
  const oldest = Math.max(0, wanted.minor - 3);
  if (compareVersions(wanted, cluster) < 0)
    return [`the cluster is ${versionText(cluster)} already, and there is no way back to ${to}`];
  return [
    ...(wanted.minor > cluster.minor + 1
      ? [`the cluster is ${versionText(cluster)}: v1.${cluster.minor + 1} comes before ${to}`]
      : []),
    ...(kubeadm !== undefined && (kubeadm.minor !== wanted.minor || kubeadm.patch < wanted.patch)
      ? [`kubeadm is ${versionText(kubeadm)}: install ${to} of it first`]
      : []),
    ...kubelets.flatMap(({ node, version }) => {
      if (version.minor < oldest)
        return [`the kubelet of ${node} is ${versionText(version)}: v1.${oldest} is the oldest for ${to}`];
      return version.minor > wanted.minor
        ? [`the kubelet of ${node} is ${versionText(version)}, newer than ${to}`]
        : [];
    }),
  ];
}
