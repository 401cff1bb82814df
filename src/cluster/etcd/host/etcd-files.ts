import { posix } from 'node:path';
import { z } from 'zod';
import { crictl } from '../../../host/crictl.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { refuse } from '../../../modules/contract/plan.ts';
import {
  flagIn,
  flagOnHost,
  imageIn,
  manifestQueryOf,
  manifestText,
  stoppedQueryOf,
} from '../../control-plane/host/control-plane.ts';
import { fullImageName } from '../../model/image-name.ts';
import { revisionBump, revisionMargin } from '../revision.ts';
import { snapshotToolOf } from '../snapshot-tool.ts';

/** Work on the data directory and the snapshots of a member of etcd, which need not run. */

export interface Member {
  readonly image: string;
  readonly name: string;
  readonly peer: string;
  /** The data directory, on the host. */
  readonly data: string;
}

export const defaultData = '/var/lib/etcd';

/** Returns the data directory on the host; undefined if the manifest is damaged. */
export function dataOnHost(seen: Seen): string | undefined {
  const data = flagOnHost(manifestText('etcd', seen), 'data-dir');
  return data === '' ? defaultData : data;
}

/** Returns the settings of this host's member from kubeadm's manifest; undefined if that is missing or damaged. */
export function memberOf(seen: Seen): Member | undefined {
  const manifest = manifestText('etcd', seen) ?? '';
  const [image, data] = [imageIn(manifest), dataOnHost(seen)];
  if (image === undefined || data === undefined) return undefined;
  const flag = (name: string): string => flagIn(manifest, name) ?? '';
  return { image, name: flag('name'), peer: flag('initial-advertise-peer-urls'), data };
}

/** Returns the data directory as etcd's container sees it. */
export const dataInPod = (seen: Seen): string => flagIn(manifestText('etcd', seen) ?? '', 'data-dir') ?? defaultData;

/** Returns the file with the encryption keys of this host's API server; empty if it has none, undefined if its manifest is damaged. */
export const keysOnHost = (seen: Seen): string | undefined =>
  flagOnHost(manifestText('kube-apiserver', seen), 'encryption-provider-config');

/** The plan of a step for which `dataOnHost` or `keysOnHost` is undefined. */
export function damagedManifest(seen: Seen): Plan {
  const component = dataOnHost(seen) === undefined ? 'etcd' : 'kube-apiserver';
  const { path } = (seen(manifestQueryOf(component)).exists ? manifestQueryOf : stoppedQueryOf)(component);
  return refuse(`The manifest of ${component} is damaged, so its paths on the host are unknown`, {
    help: `Correct ${path}, and run this again`,
  });
}

/** Exits unless each folder has room for so many copies of a file or folder: a full disk would stop etcd. All are shell words. */
export const needsRoom = (copies: number, of: string, folders: string): string =>
  `df -Pk ${folders} | awk -v size="$(du -sk ${of} 2>/dev/null | cut -f 1)" 'NR > 1 && $4 < ${copies} * size { print "Expected " ${copies} * size " KiB free in " $6 ", found " $4; full = 1 } END { exit full }' >&2 || exit`;

/** Exits unless a snapshot ends with its checksum, which `snapshot status` ignores: https://github.com/etcd-io/etcd/issues/18340 */
export const needsChecksum = (word: string): string =>
  String.raw`[ "$(head -c -32 ${word} | sha256sum | cut -c 1-64)" = "$(tail -c 32 ${word} | od -An -v -tx1 | tr -d ' \n')" ] ||
{ echo 'The snapshot is damaged or cut off: it does not end with its sha256 checksum' >&2; exit 1; }`;

/** It holds every write that the member has applied, and is a snapshot without the checksum at its end. */
export const databaseIn = (data: string): string => `${data}/member/snap/db`;

export const keptPrefix = (data: string): string => `${data}.before-`;
export const keptPath = (data: string, { now }: Pick<Context, 'now'>): string => keptPrefix(data) + Math.floor(now);

/**
 * Defines the shell function `u`, which runs the snapshot commands of etcdutl: with the one on the host, or else from an image,
 * which works even if etcd is stopped. The image has no shell; the directories are mounted under their own paths.
 */
export function etcdutlFunction(etcdImage: string, folders: readonly string[]): string {
  const { image, program } = snapshotToolOf(etcdImage);
  const mounts = [...new Set(folders)].map((folder) => `type=bind,src=${folder},dst=${folder},options=rbind:rw`);
  const words = ['ctr', '--namespace=k8s.io', 'run', '--rm', ...mounts.map((mount) => `--mount=${mount}`), image];
  const missing = `Expected the image ${image}, because ${etcdImage} has no etcdutl, but this host cannot pull it. Add it to your registry or with "hlb collect", or install etcdutl here`;
  const pull = `
${crictl} inspecti ${quote(image)} >/dev/null 2>&1 || ${crictl} pull ${quote(image)} >&2 || { echo ${quote(missing)} >&2; exit 69; }`;
  return `if command -v etcdutl >/dev/null; then u() { etcdutl "$@"; }
elif command -v ctr >/dev/null; then u() { ${quoteAll(words)} "hlb-etcdutl-$$" ${program} "$@"; }${image === fullImageName(etcdImage) ? '' : pull}
else echo 'Nothing here reads a snapshot: install etcdutl' >&2; exit 69; fi`;
}

const Status = z.looseObject({
  hash: z.number(),
  revision: z.int().min(1),
  totalKey: z.int().min(1),
  totalSize: z.int(),
  version: z.string().default(''),
});

/**
 * Parses etcdutl's JSON, which is on a line of its own. Returns undefined for any other output, such as that for an
 * empty snapshot.
 */
export function statusIn(stdout: string): z.output<typeof Status> | undefined {
  const line = stdout.split('\n').find((one) => one.startsWith('{"hash"'));
  return Status.safeParse(parseGoJson(line ?? '')).data;
}

export interface Restore {
  readonly path: string;
  readonly initial_cluster: Readonly<Record<string, string>>;
  readonly token: string;
  /** The revision at which the restored etcd begins, unless that is less than `revisionMargin` above the snapshot's. */
  readonly revision: number;
}

/** Holds the restored data until the swap, and the old data after it. It is on the same file system as both. */
export const stagedIn = (data: string): string => `${data}/.hlb-restored`;

/** Restores a snapshot beside the member's data, and checks that there is room for the copy that `swapping` makes. */
export function staging(p: Restore, { image, name, peer, data }: Member): string {
  const made = stagedIn(data);
  const words = [
    p.path,
    `--data-dir=${made}`,
    `--name=${name}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=${Object.entries(p.initial_cluster)
      .map((entry) => entry.join('='))
      .join(',')}`,
    `--initial-cluster-token=${p.token}`,
    '--mark-compacted',
  ];
  return `umask 077
mkdir -p -- ${quote(data)} && rm -rf -- ${quote(made)} || exit
${etcdutlFunction(image, [posix.dirname(p.path), data])}
${needsRoom(2, quote(p.path), quote(data))}
status=$(u snapshot status ${quote(p.path)} -w json) || exit
saved=$(echo "$status" | sed -n 's/^{"hash".*"revision":\\([0-9]*\\).*/\\1/p')
[ -n "$saved" ] || { echo "Expected the revision of the snapshot, found: $status" >&2; exit 1; }
bump=$((${p.revision} - saved))
[ $bump -ge ${revisionMargin} ] || bump=${revisionBump}
u snapshot restore ${quoteAll(words)} --bump-revision=$bump || exit
${needsRoom(1, quote(`${data}/member`), quote(posix.dirname(data)))}`;
}

const whileStopped = (data: string): string => `umask 077
member=${quote(`${data}/member`)} staged=${quote(stagedIn(data))}
c=$(${crictl} ps -q --name '^etcd$') || exit
[ -z "$c" ] || { echo 'etcd runs here, so its data cannot be replaced' >&2; exit 1; }`;

/** Replaces a file in one step, behind a link too. `from` is a shell word. */
const replacing = (from: string, to: string): string =>
  `to=$(readlink -f -- ${quote(to)}) && cp -p -- ${from} "$to.hlb-new" && mv -f -- "$to.hlb-new" "$to"`;

/**
 * Replaces the data of a stopped member with the staged data, and its encryption keys with `keys.from`. The folder `kept`
 * gets a copy of the old data, together with the keys that it needs.
 */
export function swapping(data: string, kept: string, keys = { from: '', to: '' }): string {
  return `${whileStopped(data)}
kept=${quote(kept)} keys=${quote(keys.to)}
[ -e "$staged/member" ] || { echo "Expected restored data in $staged, found none" >&2; exit 1; }
[ ! -e "$member" ] || { mkdir -p -- "$kept" && cp -a -- "$member" "$kept"; } || exit
[ ! -e "$keys" ] || { mkdir -p -- "$kept" && cp -pL -- "$keys" "$kept/keys.yaml" && cp -pL -- "$keys" "$staged/keys.yaml"; } || exit
sync
trap '' HUP INT TERM
: >"$staged/swapped" || exit
[ ! -e "$member" ] || mv -- "$member" "$staged/former" || exit
mv -- "$staged/member" "$member" || exit
${keys.from === '' || keys.to === '' ? '' : replacing(quote(keys.from), keys.to)}`;
}

/** Undoes as much of `swapping` as has happened. */
export const reverting = (data: string, keys: string): string => `[ -e ${quote(`${stagedIn(data)}/swapped`)} ] || exit 0
${whileStopped(data)}
trap '' HUP INT TERM
[ -e "$staged/member" ] || [ ! -e "$member" ] || mv -- "$member" "$staged/member" || exit
[ ! -e "$staged/former" ] || mv -- "$staged/former" "$member" || exit
[ ! -e "$staged/keys.yaml" ] || { ${replacing('"$staged/keys.yaml"', keys)}; } || exit
rm -- "$staged/swapped"`;
