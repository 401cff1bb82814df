import { posix } from 'node:path';
import { z } from 'zod';
import { parseGoJson } from '../../host/go-json.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import type { Context, Seen } from '../../module/define.ts';
import { flagIn, imageIn, manifestText } from './control-plane.ts';

/** Work on the data directory and the snapshots of a member of etcd, which need not run. */

export interface Member {
  readonly image: string;
  readonly name: string;
  readonly peer: string;
  readonly data: string;
}

export const defaultData = '/var/lib/etcd';

/** Returns the settings of this host's member from kubeadm's manifest; undefined if there is none. */
export function memberOf(seen: Seen): Member | undefined {
  const manifest = manifestText('etcd', seen);
  const image = manifest === undefined ? undefined : imageIn(manifest);
  if (manifest === undefined || image === undefined) return undefined;
  const flag = (name: string): string => flagIn(manifest, name) ?? '';
  const data = flag('data-dir');
  return { image, name: flag('name'), peer: flag('initial-advertise-peer-urls'), data: data || defaultData };
}

/** It holds every write that the member has applied, and is a snapshot without the checksum at its end. */
export const databaseIn = (data: string): string => `${data}/member/snap/db`;

export const keptPath = (data: string, { now }: Pick<Context, 'now'>): string => `${data}.before-${Math.floor(now)}`;

/**
 * Defines the shell function `u`, which runs etcdutl: the one on the host, or the one in etcd's image, which is
 * available even if etcd is stopped. The image has no shell; the directories are mounted under their own paths.
 */
export function etcdutlFunction(image: string, folders: readonly string[]): string {
  const mounts = [...new Set(folders)].map((folder) => `type=bind,src=${folder},dst=${folder},options=rbind:rw`);
  const words = ['ctr', '--namespace=k8s.io', 'run', '--rm', ...mounts.map((mount) => `--mount=${mount}`), image];
  return `if command -v etcdutl >/dev/null; then u() { etcdutl "$@"; }
elif command -v ctr >/dev/null; then u() { ${quoteAll(words)} "hlb-etcdutl-$$" etcdutl "$@"; }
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

/** More writes than a cluster makes between two snapshots. */
export const revisionBump = 1_000_000_000;

export interface Restore {
  readonly path: string;
  readonly initial_cluster: Readonly<Record<string, string>>;
  readonly bump_revision: number;
  readonly token?: string | undefined;
}

/**
 * Restores a snapshot next to the old data. The folder `kept` may be on another file system, so the old data is copied there
 * first, and two renames replace it.
 */
export function restoring(p: Restore, { image, name, peer, data }: Member, kept: string): string {
  const [made, member] = [`${data}/.hlb-restored`, quote(`${data}/member`)];
  const words = [
    p.path,
    `--data-dir=${made}`,
    `--name=${name}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=${Object.entries(p.initial_cluster)
      .map((entry) => entry.join('='))
      .join(',')}`,
    ...(p.token === undefined ? [] : [`--initial-cluster-token=${p.token}`]),
    ...(p.bump_revision === 0 ? [] : [`--bump-revision=${p.bump_revision}`, '--mark-compacted']),
  ];
  return `umask 077
mkdir -p -- ${quote(data)} || exit
${etcdutlFunction(image, [posix.dirname(p.path), data])}
c=$(crictl ps -q --name '^etcd$') || exit
[ -z "$c" ] || { echo 'etcd runs here' >&2; exit 1; }
rm -rf -- ${quote(made)}
u snapshot restore ${quoteAll(words)} || exit
[ ! -e ${member} ] || { mkdir -p -- ${quote(kept)} && cp -a -- ${member} ${quote(kept)} && sync; } || exit
trap '' HUP INT TERM
[ ! -e ${member} ] || mv -- ${member} ${quote(`${made}/former`)} || exit
mv -- ${quote(`${made}/member`)} ${member} && rm -rf -- ${quote(made)}`;
}
