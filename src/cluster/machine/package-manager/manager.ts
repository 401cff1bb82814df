import type { Offer, PackageFormat, Source } from '../package-repository.ts';
import type { Answer } from '../../model/snapshot.ts';
import type { Change, Run } from '../../../host/change.ts';
import type { AttemptQuery, CommandQuery, Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { PublicKeys } from '../../../modules/lib/openpgp.ts';

/** Some observations, and what their answers mean. */
export interface Reading<T> {
  readonly ask: readonly Observation[];
  readonly read: (seen: Seen) => T;
}

/** How a host reaches its repositories. */
export interface Access {
  readonly env: Readonly<Record<string, string>>;
  /** Whether it sees only the repository that the host has from the offline folder. */
  readonly isOffline?: boolean;
}

/** A package, optionally with a version that may be a shell pattern. */
export interface PackageSpec {
  readonly name: string;
  readonly version: string | undefined;
}

/** What the modules for nodes need of apt and of dnf. */
export interface PackageManager {
  readonly format: PackageFormat;
  readonly isOffline: boolean;
  /** The files of the repository that hlb configures. */
  readonly ownSource: string;
  readonly ownKey: string;
  readonly sourceText: (url: string) => string;

  /** The versions of those packages that are installed, or that an installed one provides. */
  readonly installed: (names: readonly string[]) => Reading<ReadonlyMap<string, string>>;
  /** The Kubernetes packages that an upgrade of the system leaves alone. */
  readonly held: Reading<readonly string[]>;
  readonly sources: Reading<readonly Source[]>;
  /** The Kubernetes packages in the index of the host. Unanswered if the package manager rejects its configuration. */
  readonly offers: Reading<Answer<readonly Offer[]>>;
  /** The Kubernetes packages of a repository that need not be configured. No signature is verified. */
  readonly listing: (url: string) => Reading<Answer<readonly Offer[]>>;
  /** Prints a file of a repository, through the proxy of the package manager. Needs the facts of `sources`. */
  readonly download: (url: string, seen: Seen) => AttemptQuery<CommandQuery>;
  /** The installed packages with a newer version, except those of Kubernetes and those on hold. */
  readonly updates: Reading<Answer<readonly string[]>>;

  /** Updates the index of every repository that answers. It never fails, and is no change. */
  readonly refresh: Run;
  /** Like `refresh`, but its exit code is 0 only if every repository has answered. */
  readonly refreshAll: Run;
  /** Returns what the outcome of `refresh` says about the other repositories; empty if all have answered. */
  readonly complaint: (outcome: { readonly code: number; readonly stderr: string }) => string;
  /** Updates the index of the repository in a file that hlb has written, and fails if it cannot. */
  readonly fetch: (path: string) => Run;
  /** What has to follow when `ownKey` was written. */
  readonly trust: (keys: PublicKeys) => readonly Change[];
  /** Never removes a package. With `pinned`, it also downgrades packages, and changes those on hold. */
  readonly install: (specs: readonly PackageSpec[], how: { readonly pinned: boolean }) => Run;
  /** Needs the facts of `held`. */
  readonly hold: (names: readonly string[], seen: Seen) => Change;
  readonly upgrade: (names: readonly string[], how: { readonly onlyDownload: boolean }) => Run;
}
