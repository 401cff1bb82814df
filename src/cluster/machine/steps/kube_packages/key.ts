import type { Repository } from '../../package-repository.ts';
import { bytesOf } from '../../../../core/bytes.ts';
import { err, ok, type Result } from '../../../../core/result.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { type Refusal, refuse } from '../../../../modules/contract/plan.ts';
import { type PublicKeys, publicKeysIn } from '../../../../modules/lib/openpgp.ts';
import type { PackageManager } from '../../package-manager/manager.ts';
import { printed } from '../../package-manager/printed.ts';
import { textAt } from '../../package-manager/text-file.ts';

export interface KeyView {
  readonly manager: PackageManager;
  readonly repository: Repository;
  readonly seen: Seen;
  readonly now: number;
}

export const dateOf = ({ expires }: PublicKeys): string => new Date(expires * 1000).toISOString().slice(0, 10);

const isPinned = (keys: PublicKeys, { fingerprints }: Repository): boolean =>
  keys.fingerprints.every((one) => fingerprints.includes(one));

/** Returns the keys in a file of the host if the inventory has the fingerprint of each. */
export function pinnedKeysAt(path: string, { repository, seen }: KeyView): PublicKeys | undefined {
  const keys = publicKeysIn(bytesOf(textAt(path, seen) ?? ''));
  return keys !== undefined && isPinned(keys, repository) ? keys : undefined;
}

function served(url: string, { manager, repository, seen }: KeyView): Result<PublicKeys, Refusal> {
  const text = printed(seen(manager.download(url, seen)));
  if (!text.answered)
    return err(
      refuse(`The host cannot download the signing key ${url}: ${text.reason}`, {
        help: 'Check "kubernetes_version". Behind a proxy, set "http_proxy"; for a mirror, set "kubernetes_repository"',
      }),
    );
  const keys = publicKeysIn(bytesOf(text.value));
  if (keys !== undefined && isPinned(keys, repository)) return ok(keys);
  const found = keys === undefined ? 'no OpenPGP key' : keys.fingerprints.join(' and ');
  return err(
    refuse(`Expected the signing key ${repository.fingerprints.join(' or ')} at ${url}, found ${found}`, {
      help: 'If the owner of the repository has announced another key, add it to "kubernetes_key_fingerprints"',
    }),
  );
}

/** Long enough for a run of patch-nodes.yml each month to renew the key in time. */
const soonSeconds = 45 * 86_400;

function laterUrls(view: KeyView): readonly string[] {
  const { manager, repository, seen, now } = view;
  if (seen.maybe(manager.download(repository.keyUrl, seen)) === undefined) return [];
  const first = served(repository.keyUrl, view);
  return first.ok && first.value.expires < now + soonSeconds ? repository.laterKeyUrls : [];
}

export const keyQueries = (view: KeyView): readonly Observation[] =>
  [view.repository.keyUrl, ...laterUrls(view)].map((url) => view.manager.download(url, view.seen));

/** Returns the copy of the repository's key that lasts longest. An older copy never replaces the one that the host has. */
export function freshKey(view: KeyView): Result<PublicKeys, Refusal> {
  const first = served(view.repository.keyUrl, view);
  if (!first.ok) return first;
  const later = laterUrls(view).map((url) => served(url, view));
  const copies = [...later.map((one) => (one.ok ? one.value : undefined)), pinnedKeysAt(view.manager.ownKey, view)];
  return ok(
    copies.reduce<PublicKeys>(
      (best, copy) =>
        copy?.fingerprints.join() === best.fingerprints.join() && copy.expires > best.expires ? copy : best,
      first.value,
    ),
  );
}
