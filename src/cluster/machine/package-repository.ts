import { officialRepository } from '../model/settings/cluster.ts';
import { seriesOf, versionIn } from '../model/versions.ts';

/** The packages that have the version of the cluster. They are on hold. */
export const heldPackages = ['kubelet', 'kubeadm', 'kubectl'] as const;
export const kubernetesPackages: readonly string[] = [...heldPackages, 'cri-tools', 'kubernetes-cni'];

export type PackageFormat = 'deb' | 'rpm';

export interface RepositorySettings {
  readonly kubernetes_version: string;
  readonly kubernetes_repository: string;
  readonly kubernetes_key_url: string;
  readonly kubernetes_key_fingerprints: readonly string[];
}

export interface Repository {
  /** Ends with a slash. */
  readonly url: string;
  readonly keyUrl: string;
  /**
   * The keys of later minor versions. One key signs them all, and the repository of an ended version keeps serving the old
   * copy: https://github.com/kubernetes/release/issues/3818
   */
  readonly laterKeyUrls: readonly string[];
  readonly fingerprints: readonly string[];
  /** Whether the inventory names another repository than the official one. */
  readonly isNamed: boolean;
}

/** Three minor versions are maintained at a time, so steps of three meet one of them. */
const laterMinors = [1, 2, 3, 6, 9];

/** Returns the repository of the version in the inventory. */
export function kubernetesRepository(settings: RepositorySettings, format: PackageFormat): Repository {
  const minor = versionIn(settings.kubernetes_version)?.minor ?? 0;
  const filled = (url: string, step: number): string =>
    url.replaceAll('{minor}', `v1.${minor + step}`).replaceAll('{format}', format);
  const url = settings.kubernetes_repository.replace(/\/*$/, '/');
  const key = settings.kubernetes_key_url || `${url}${format === 'deb' ? 'Release.key' : 'repodata/repomd.xml.key'}`;
  return {
    url: filled(url, 0),
    keyUrl: filled(key, 0),
    laterKeyUrls: key.includes('{minor}') ? laterMinors.map((step) => filled(key, step)) : [],
    fingerprints: settings.kubernetes_key_fingerprints.map((one) => one.replaceAll(' ', '').toUpperCase()),
    isNamed: url !== officialRepository,
  };
}

/** Returns a URL in the form in which two spellings of one repository are equal: without scheme, login and empty parts. */
export const placeOf = (url: string): string =>
  url
    .replace(/^[\w+]+:\/*([^/@]*@)?/, '')
    .replaceAll(/%3a/gi, ':')
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/');

/** Also the hosts of the repositories that were closed in 2024, whose entries old machines still have. */
const officialHosts = /^([\w.-]+\.k8s\.io|(apt|yum)\.kubernetes\.io|packages\.cloud\.google\.com)(:443)?(\/|$)/;

/** Reports whether a place has the layout of pkgs.k8s.io. CRI-O's repositories differ in the word "core". */
export const looksLikeKubernetes = (place: string): boolean => /\bcore:?\/stable:?\/v1\.\d+\b/.test(place);

/** An enabled repository in the configuration of a host. */
export interface Source {
  readonly file: string;
  readonly place: string;
  /** apt: the file that `Signed-By` names. */
  readonly keyFile?: string;
}

/** A version of a package in the index of a repository. */
export interface Offer {
  readonly name: string;
  /** As the package manager writes it, such as 1.35.1-1.1. */
  readonly version: string;
  readonly place: string;
}

export interface SourceView {
  readonly repository: Repository;
  /** The repository that hlb has configured on the host. */
  readonly own: Source | undefined;
  /** All others. */
  readonly sources: readonly Source[];
  /** What the index of the host has. */
  readonly offers: readonly Offer[];
}

export type Choice =
  /** The operator has configured the wanted repository, so hlb must not add it. */
  | { readonly kind: 'configured'; readonly source: Source }
  /** The operator has pointed the host at a mirror. hlb does not bypass it. */
  | { readonly kind: 'mirror'; readonly place: string }
  | { readonly kind: 'own' };

/** Decides where packages come from that no repository of the operator offers in the index. */
export function chooseRepository({ repository, own, sources, offers }: SourceView): Choice {
  const source = sources.find(({ place }) => place === placeOf(repository.url));
  if (source !== undefined) return { kind: 'configured', source };
  if (repository.isNamed || own !== undefined) return { kind: 'own' };
  const mirror = [
    ...offers.filter(({ name }) => name === 'kubeadm'),
    ...sources.filter(({ place }) => looksLikeKubernetes(place)),
  ].find(({ place }) => !officialHosts.test(place));
  return mirror === undefined ? { kind: 'own' } : { kind: 'mirror', place: mirror.place };
}

/** Returns the first three numbers of a package's version, or of a version of Kubernetes. */
export const upstreamOf = (version: string): string => /\d+\.\d+\.\d+/.exec(version)?.[0] ?? '';

export const newestFirst = (one: string, other: string): number => other.localeCompare(one, 'en', { numeric: true });

/** Returns the newest offer of a package for a version of Kubernetes. cri-tools has own patch versions, and may lag. */
export function offerFor(name: string, version: string, offers: readonly Offer[]): Offer | undefined {
  const fits = (offer: Offer): boolean =>
    name === 'cri-tools'
      ? newestFirst(seriesOf(version), seriesOf(offer.version)) <= 0
      : upstreamOf(offer.version) === upstreamOf(version);
  return offers
    .filter((offer) => offer.name === name && fits(offer))
    .sort((one, other) => newestFirst(one.version, other.version))[0];
}

/** Reports whether the installed version of a package suits a version of Kubernetes. */
export function suits(name: string, installed: string | undefined, version: string): boolean {
  if (installed === undefined) return false;
  if (name !== 'cri-tools') return upstreamOf(installed) === upstreamOf(version);
  return newestFirst(seriesOf(installed), seriesOf(version)) <= 0;
}
