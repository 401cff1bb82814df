import { bytesOf } from '../../../core/bytes.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { publicKeysIn } from '../../../modules/lib/openpgp.ts';
import type { PackageManager } from '../package-manager/manager.ts';
import { textAt, textQuery } from '../package-manager/text-file.ts';

// The two files with which hlb configures the repository of Kubernetes. If one is damaged, no package of the host can be updated.

export const ownRepositoryQueries = (manager: PackageManager): readonly Observation[] => [
  ...manager.sources.ask,
  ...[manager.ownSource, manager.ownKey].map(textQuery),
];

const hasEntry = (manager: PackageManager, seen: Seen): boolean =>
  manager.sources.read(seen).some(({ file }) => file === manager.ownSource);

/** How an operator turns a repository off, for apt and for dnf. */
const disabled = /^\s*(#\s*deb\s|enabled\s*=\s*(0|no|false|off)\b)/im;

export function hasDamagedSource(manager: PackageManager, seen: Seen): boolean {
  const text = textAt(manager.ownSource, seen);
  return text !== undefined && !hasEntry(manager, seen) && !disabled.test(text);
}

export const ownKeysOf = (manager: PackageManager, seen: Seen) =>
  publicKeysIn(bytesOf(textAt(manager.ownKey, seen) ?? ''));

/** Returns the file that the package manager cannot use. Without an entry, the next upgrade writes both. */
export function unusableRepositoryFile(manager: PackageManager, seen: Seen): string | undefined {
  if (hasDamagedSource(manager, seen)) return manager.ownSource;
  return hasEntry(manager, seen) && ownKeysOf(manager, seen) === undefined ? manager.ownKey : undefined;
}
