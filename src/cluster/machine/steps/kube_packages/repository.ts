import { advised } from '../../../model/advised.ts';
import {
  chooseRepository,
  kubernetesPackages,
  looksLikeKubernetes,
  newestFirst,
  type Offer,
  offerFor,
  placeOf,
  type Source,
  upstreamOf,
} from '../../package-repository.ts';
import { bytesOf, textOf } from '../../../../core/bytes.ts';
import type { Change } from '../../../../host/change.ts';
import type { Observation } from '../../../../host/observation.ts';
import { removePath } from '../../../../modules/contract/change.ts';
import { type Refusal, refuse } from '../../../../modules/contract/plan.ts';
import { armored, isArmored, type PublicKeys } from '../../../../modules/lib/openpgp.ts';
import { restoreText, textAt, textQuery, writeText } from '../../package-manager/text-file.ts';
import { hasDamagedSource } from '../../host/own-repository.ts';
import { dateOf, freshKey, type KeyView, keyQueries, pinnedKeysAt } from './key.ts';

export interface RepositoryView extends KeyView {
  readonly version: string;
  /** The packages that must get that version. */
  readonly needed: readonly string[];
  /** The names of `--allow change:NAME`. */
  readonly allowed: readonly string[];
}

/** What to change in the repositories of a host, and the packages that they then offer. */
export interface Provision {
  readonly changes: readonly Change[];
  readonly warnings: readonly string[];
  readonly offers: readonly Offer[];
}

/** Outside apt's directories, so that the operator's entry is not doubled. */
const sideSource = '/var/lib/hlb/kubernetes.list';

/** Offline, hlb neither uses nor maintains the repositories of the host. */
function sourcesOf({ manager, seen }: KeyView) {
  const all = manager.isOffline ? [] : manager.sources.read(seen);
  return {
    own: all.find(({ file }) => file === manager.ownSource),
    sources: all.filter(({ file }) => file !== manager.ownSource),
  };
}

/**
 * Removes hlb's entry if it is damaged, or if the operator has added the same repository since: apt rejects two entries with
 * different keys.
 */
export function removeRejectedEntry(view: KeyView): readonly Change[] {
  const { manager, seen } = view;
  const { own, sources } = sourcesOf(view);
  const isDouble = own !== undefined && sources.some(({ place }) => place === own.place);
  return isDouble || (!manager.isOffline && hasDamagedSource(manager, seen)) ? [removePath(manager.ownSource)] : [];
}

/** The key files of the operator's entries for Kubernetes. */
function keyFilesOf(view: KeyView): readonly string[] {
  const isOurs = ({ place }: Source): boolean => looksLikeKubernetes(place) || place === placeOf(view.repository.url);
  const ours = sourcesOf(view).sources.filter(isOurs);
  return [...new Set(ours.flatMap(({ keyFile }) => keyFile ?? []))];
}

const lacks = ({ needed, version }: RepositoryView, offers: readonly Offer[]): boolean =>
  needed.some((name) => offerFor(name, version, offers) === undefined);

function indexOf({ manager, seen }: KeyView): readonly Offer[] {
  const offers = manager.offers.read(seen);
  return offers.answered ? offers.value : [];
}

/** The offers of the index that hlb can use without changing a repository. */
function usableOffers(view: RepositoryView): readonly Offer[] {
  const { own } = sourcesOf(view);
  return indexOf(view).filter(({ place }) => place !== own?.place || place === placeOf(view.repository.url));
}

/** Reports whether the index lacks a package. Needs the facts of `sources` and `offers`. */
export const indexLacks = (view: RepositoryView): boolean => view.needed.length > 0 && lacks(view, usableOffers(view));

export const choiceOf = (view: RepositoryView) =>
  chooseRepository({ repository: view.repository, ...sourcesOf(view), offers: indexOf(view) });

/** The further questions of `provide`, once `sources` and `offers` are answered. They take two rounds. */
export function repositoryQueries(view: RepositoryView): readonly Observation[] {
  const { manager, repository } = view;
  const keyFiles = keyFilesOf(view);
  const fetches = !manager.isOffline && indexLacks(view) && choiceOf(view).kind !== 'mirror';
  const renews = sourcesOf(view).own !== undefined || keyFiles.some((path) => view.allowed.includes(path));
  return [
    ...[sideSource, ...keyFiles].map(textQuery),
    ...(fetches || renews ? keyQueries(view) : []),
    ...(fetches ? manager.listing(repository.url).ask : []),
  ];
}

/** Plans what makes the needed packages available, and keeps the signing key fresh. */
export function provide(view: RepositoryView): Provision | Refusal {
  if (!indexLacks(view)) return { ...renewal(view), offers: view.needed.length === 0 ? [] : usableOffers(view) };
  const { manager, repository, seen, now } = view;
  const index = manager.offers.read(seen);
  if (!index.answered)
    return refuse(`The package manager cannot read its repositories: ${index.reason}`, {
      help: 'Correct them on the host',
    });
  if (manager.isOffline)
    return refuse(lackText(view, 'of the offline folder', index.value), {
      help: 'Use the role "offline" first, which sends it',
    });
  const choice = choiceOf(view);
  if (choice.kind === 'mirror') return lackingMirror(view, choice.place);
  if (choice.kind === 'configured' && !hasExpiredKey(choice.source, view)) return lackingSource(view, choice.source);
  const key = freshKey(view);
  if (!key.ok) return key.error;
  // Only some versions of rpm look at the expiry.
  if (key.value.expires <= now && manager.format === 'deb') return expiredEverywhere(view, key.value);
  const listed = manager.listing(repository.url).read(seen);
  if (!listed.answered)
    return refuse(`The host cannot read the index of ${repository.url}: ${listed.reason}`, {
      help: '"kubernetes_repository" must have the layout of pkgs.k8s.io. Configure any other repository on the hosts',
    });
  if (lacks(view, listed.value))
    return refuse(lackText(view, repository.url, listed.value), {
      help: 'Set "kubernetes_version" to a version that it has',
    });
  const others = renewOthers(view, key.value);
  const path = choice.kind === 'own' ? manager.ownSource : sideSource;
  return {
    changes: [...others.changes, configure(view, path, key.value)],
    warnings: others.warnings,
    offers: listed.value,
  };
}

/** A repository whose signature fails is taken back, since it would break every later update of the index. */
function configure(view: RepositoryView, path: string, key: PublicKeys): Change {
  const { manager, repository, seen } = view;
  return {
    kind: 'transaction',
    summary: `configure the repository ${repository.url}`,
    do: [...writeKey(view, key), ...writeText(path, manager.sourceText(repository.url), seen), manager.fetch(path)],
    verify: [],
    undo: [restoreText(path, seen), restoreText(manager.ownKey, seen)],
  };
}

function writeKey({ manager, seen }: KeyView, key: PublicKeys): readonly Change[] {
  const written = writeText(manager.ownKey, armored(key), seen);
  return written.length === 0 ? [] : [...written, ...manager.trust(key)];
}

type Renewal = Pick<Provision, 'changes' | 'warnings'>;

/** No package depends on the key now, so a repository that does not answer is only worth a warning. */
function renewal(view: RepositoryView): Renewal {
  const hasOwn = sourcesOf(view).own !== undefined;
  if (!hasOwn && !keyFilesOf(view).some((path) => view.allowed.includes(path))) return renewOthers(view, undefined);
  const key = freshKey(view);
  if (!key.ok) return { changes: [], warnings: [`hlb keeps the present signing key. ${key.error.reason}`] };
  const others = renewOthers(view, key.value);
  return { changes: [...(hasOwn ? writeKey(view, key.value) : []), ...others.changes], warnings: others.warnings };
}

/** Renews the operator's copies of the key where that is allowed, and warns of the expired others. */
function renewOthers(view: RepositoryView, key: PublicKeys | undefined): Renewal {
  const copies = keyFilesOf(view).flatMap((path) => {
    const old = pinnedKeysAt(path, view);
    return old === undefined ? [] : [{ path, old }];
  });
  return {
    changes: copies.flatMap(({ path, old }) => {
      if (key === undefined || key.expires <= old.expires || !view.allowed.includes(path)) return [];
      const wasArmored = isArmored(bytesOf(textAt(path, view.seen) ?? ''));
      return writeText(path, wasArmored ? armored(key) : textOf(key.bytes), view.seen);
    }),
    warnings: copies
      .filter(({ path, old }) => old.expires <= view.now && !view.allowed.includes(path))
      .map(
        ({ path, old }) =>
          `Your copy of the signing key, ${path}, expired on ${dateOf(old)}, so "apt-get update" fails. To let hlb renew it, add ${advised`--allow ${`change:${path}`}`}`,
      ),
  };
}

function hasExpiredKey({ keyFile }: Source, view: KeyView): boolean {
  const keys = keyFile === undefined ? undefined : pinnedKeysAt(keyFile, view);
  return keys !== undefined && keys.expires <= view.now;
}

function lackText(view: RepositoryView, where: string, offers: readonly Offer[]): string {
  const name = view.needed.find((one) => offerFor(one, view.version, offers) === undefined) ?? kubernetesPackages[0];
  const versions = new Set(offers.filter((offer) => offer.name === name).map(({ version }) => upstreamOf(version)));
  const found = [...versions].sort(newestFirst).slice(0, 5).join(', ') || 'no version';
  return `Expected ${name} ${upstreamOf(view.version)} in the repository ${where}, found ${found}`;
}

const offersAt = (view: KeyView, at: string): readonly Offer[] => indexOf(view).filter(({ place }) => place === at);

function lackingMirror(view: RepositoryView, place: string): Refusal {
  const file = sourcesOf(view).sources.find((source) => source.place === place)?.file;
  return refuse(lackText(view, file === undefined ? place : `${place} of ${file}`, offersAt(view, place)), {
    help: 'hlb neither edits nor bypasses your mirror. Give the host a repository with that version, or name one in "kubernetes_repository"',
  });
}

const lackingSource = (view: RepositoryView, { file, place }: Source): Refusal =>
  refuse(lackText(view, `${place} of ${file}`, offersAt(view, place)), {
    help: 'Check "kubernetes_version", and that the host can update the index of this repository. Without your entry, hlb adds its own',
  });

const expiredEverywhere = ({ repository }: KeyView, key: PublicKeys): Refusal =>
  refuse(`The signing key at ${repository.keyUrl} expired on ${dateOf(key)}, and hlb found no newer copy`, {
    help: 'The key has expired upstream, so apt rejects the repository on every machine. Wait until its owner has extended it; or set "kubernetes_key_url" to a newer copy; or set "kubernetes_repository" and "kubernetes_key_fingerprints" to a mirror with its own key; or install kubelet, kubeadm, kubectl and crictl yourself, and set "kubernetes_packages: false"',
  });
