import { posix } from 'node:path';
import { z } from 'zod';
import type { JsonObject } from '../../../core/value.ts';
import { clusterCa } from '../../model/certificate.ts';
import { etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { externalEtcdFunctions } from '../../etcd/external-etcd.ts';
import { command, containers } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { choice, int, path, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { holdsCluster } from '../host/backup-archive.ts';
import { manifestQueryOf, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import {
  databaseIn,
  dataInPod,
  dataOnHost,
  damagedManifest,
  etcdutlFunction,
  type Member,
  memberOf,
  needsChecksum,
  statusIn,
} from '../../etcd/host/etcd-files.ts';
import { complaintOf } from '../../objects/kubectl.ts';

/**
 * Saves a snapshot from the first member that answers a linearizable read, so that it is no stale one. The host may have
 * no etcdutl, but etcd ends every snapshot with the SHA-256 of its content. Prints that, the size, and the answer to the read.
 */
export const savingExternal = (path: string): string => String.raw`${externalEtcdFunctions}
umask 077; export LC_ALL=C
part=${quote(`${path}.part`)}
trap 'rm -f -- "$part" "$part.part"' EXIT
mkdir -p -- ${quote(posix.dirname(path))} || exit
if command -v etcdctl >/dev/null; then
count() { e "$1" get '' --from-key --keys-only --limit=1 -w json; }
save() { e "$1" snapshot save "$part" >&2; }
else
count() { ask -m 30 -d '{"key": "AA==", "range_end": "AA==", "count_only": true}' "$1/v3/kv/range"; }
save() { ask -d '{}' "$1/v3/maintenance/snapshot" | grep -o '"blob": *"[^"]*' | cut -d'"' -f4 | base64 -d >"$part"; }
fi
for url in $servers; do
keys=$(count "$url") && save "$url" || continue
sum=$(head -c -32 "$part" | sha256sum | cut -c 1-64)
[ "$sum" = "$(tail -c 32 "$part" | od -An -v -tx1 | tr -d ' \n')" ] || { echo "The snapshot of $url is incomplete" >&2; continue; }
echo "$sum $(wc -c <"$part") $keys"
mv -f -- "$part" ${quote(path)}; exit
done
echo "No member of etcd has sent a snapshot: $servers. If etcd runs without its JSON gateway, install etcdctl here" >&2; exit 1`;

const Range = z.object({ header: z.object({ revision: z.coerce.number() }), count: z.coerce.number() });

/** Returns undefined unless the script has saved a snapshot with keys. */
export function savedExternal(stdout: string): JsonObject | undefined {
  const [, sum = '', size, json = ''] = /^([0-9a-f]{64}) +(\d+) (.*)/s.exec(stdout) ?? [];
  const range = Range.safeParse(parseGoJson(json.trim())).data;
  return range && { hash: sum.slice(0, 8), revision: range.header.revision, keys: range.count, size: Number(size) };
}

const params = z.strictObject({
  path: required(path(), 'Path of the snapshot on the host'),
  state: withDefault(
    choice(['saved', 'verified']),
    'saved',
    '`saved`: take a snapshot of the running etcd and verify it; `verified`: only verify the file',
  ),
  source: withDefault(
    choice(['member', 'disk']),
    'member',
    'With `saved`: `member` asks the running etcd; `disk` copies its database, which works only while etcd is stopped or has no quorum',
  ),
  timeout: withDefault(int({ min: 1 }), 600, 'Time limit in seconds'),
});
type Params = z.output<typeof params>;

/**
 * Prints `own` if the snapshot holds the CA on this host: in base64 in the ConfigMap cluster-info, and as text in
 * kube-root-ca.crt. Compares pieces with the serial number, because the beginning of all certificates is the same.
 */
const ownScript = (path: string): string =>
  `grep -qaF -e "$(sed -n 2p ${clusterCa})" -e "$(base64 -w0 ${clusterCa} | cut -c 41-400)" ${quote(path)} && echo own`;

const folderOf = (p: Params): string => posix.dirname(p.path);

function statusQuery(p: Params, { image }: Member): CommandQuery {
  const script = `[ -f ${quote(p.path)} ] || { echo ${quote(`There is no snapshot "${p.path}"`)} >&2; exit 1; }
${needsChecksum(quote(p.path))}
${etcdutlFunction(image, [folderOf(p)])}
u snapshot status ${quote(p.path)} -w json || exit
[ ! -f ${clusterCa} ] || { ${ownScript(p.path)}; }
exit 0`;
  return command(['/bin/sh', '-c', script], { timeoutMs: p.timeout * 1000, answers: 'any' });
}

const isOwn = (stdout: string): boolean => /^own$/m.test(stdout);

/**
 * Saves a snapshot. The container sees only etcd's data directory, so the snapshot is written there, moved, and
 * verified before it gets its final name.
 */
function saving(p: Params, { image, data }: Member, inPod: string): string {
  const made = `${data}/.hlb-snapshot.db`;
  return `${etcdctlFunction()}
umask 077
trap ${quote(`rm -f -- ${quoteAll([made, `${made}.part`, `${p.path}.part`])}`)} EXIT
mkdir -p -- ${quote(folderOf(p))} || exit
${etcdutlFunction(image, [folderOf(p)])}
e --command-timeout=${p.timeout}s snapshot save ${quote(`${inPod}/.hlb-snapshot.db`)} >&2 || exit
${holdsCluster(quote(made))}
mv -f -- ${quote(made)} ${quote(`${p.path}.part`)} || exit
u snapshot status ${quote(`${p.path}.part`)} -w json || exit
mv -f -- ${quote(`${p.path}.part`)} ${quote(p.path)}`;
}

/** Copies the database, and appends its SHA-256, with which every snapshot ends. */
function savingFromDisk(p: Params, { image, data }: Member): string {
  return String.raw`umask 077
part=${quote(`${p.path}.part`)}
trap 'rm -f -- "$part"' EXIT
mkdir -p -- ${quote(folderOf(p))} || exit
${etcdutlFunction(image, [folderOf(p)])}
cp -- ${quote(databaseIn(data))} "$part" && sum=$(sha256sum <"$part") || exit
for byte in $(echo "$sum" | cut -c 1-64 | sed 's/../& /g'); do printf "\\$(printf %03o "0x$byte")" || exit; done >>"$part"
u snapshot status "$part" -w json || exit
mv -f -- "$part" ${quote(p.path)}`;
}

const savingWith = (p: Params, script: string): Plan =>
  plan([
    runShell(script, {
      detach: true,
      timeoutMs: p.timeout * 1000,
      touches: ['etcd', `file:${folderOf(p)}`],
      summary: `save a snapshot of etcd to ${p.path}`,
    }),
  ]);

const apiServer = manifestQueryOf('kube-apiserver');

function planWithoutMember(p: Params, seen: Seen): Plan {
  if (dataOnHost(seen) === undefined) return damagedManifest(seen);
  if (!seen(apiServer).exists)
    return refuse('kubeadm has made no etcd on this host', { help: 'Run this on a control plane' });
  if (p.state === 'saved') return savingWith(p, savingExternal(p.path));
  return refuse(`The API server of this host uses an external etcd, for which only "state: saved" works`, {
    help: 'Use etcdutl on the hosts of that etcd',
  });
}

function planFor(p: Params, seen: Seen, etcd: Member): Plan {
  if (p.state === 'verified') {
    const fact = seen(statusQuery(p, etcd));
    if (statusIn(fact.stdout) === undefined) return refuse(`"${p.path}" is not a snapshot: ${complaintOf(fact)}`);
    return plan([], { why: 'a snapshot was only read' });
  }
  const runs = seen(containers('etcd')).containers.some((one) => one.name === 'etcd' && one.state === 'running');
  if (!runs && p.source === 'member')
    return refuse('etcd does not run here', { help: 'Save the snapshot on a control plane whose etcd is healthy' });
  return savingWith(p, p.source === 'member' ? saving(p, etcd, dataInPod(seen)) : savingFromDisk(p, etcd));
}

function shown(p: Params, stdout: string): JsonObject {
  const status = statusIn(stdout);
  if (status === undefined) return { path: p.path, hash: '', revision: 0, keys: 0, size: 0, version: '' };
  const { hash, revision, totalKey, totalSize, version } = status;
  return { path: p.path, hash: hash.toString(16), revision, keys: totalKey, size: totalSize, version };
}

/** Snapshots contain the data of the cluster, but not the key of the encryption at rest. */
export default defineModule({
  name: 'etcd_snapshot',
  summary: 'Saves a snapshot of etcd, or verifies one',
  examples: [
    'etcd_snapshot:\n  path: /var/backups/etcd/today.db',
    'etcd_snapshot:\n  path: /var/backups/etcd/today.db\n  state: verified',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'Path of the snapshot' }),
    hash: z.string().meta({
      description: 'Hash of its content, as etcdutl shows it; of an external etcd, the beginning of its SHA-256',
    }),
    revision: z.int().meta({ description: 'Revision of the cluster that it holds' }),
    keys: z.int().meta({ description: 'Number of its keys' }),
    size: z.int().meta({ description: 'Bytes of its data' }),
    version: z.string().meta({ description: 'Version of the storage; empty if the snapshot has none' }),
    own: z
      .boolean()
      .optional()
      .meta({ description: 'Whether it is a snapshot of the cluster of this host; not with `saved`' }),
    member: z.string().optional().meta({ description: "Name of this host's member, for `initial_cluster`" }),
    peer: z.string().optional().meta({ description: 'Its peer URL' }),
  }),
  convergence: (p) => (p.state === 'verified' ? 'reads' : 'always'),
  observe: (p, seen) => {
    const first = [manifestQueryOf('etcd'), stoppedQueryOf('etcd'), containers('etcd')] as const;
    if (first.some((one) => seen.maybe(one) === undefined)) return first;
    const etcd = memberOf(seen);
    if (etcd === undefined) return [...first, apiServer];
    return p.state === 'saved' ? first : [...first, statusQuery(p, etcd)];
  },
  plan: (p, seen) => {
    const etcd = memberOf(seen);
    return etcd === undefined ? planWithoutMember(p, seen) : planFor(p, seen, etcd);
  },
  result: (p, seen, _plan, [done]) => {
    const etcd = memberOf(seen);
    if (etcd === undefined) {
      if (done?.status !== 'done') return shown(p, '');
      return { ...shown(p, ''), ...(savedExternal(done.stdout) ?? { failed: true, msg: 'etcd reports no keys' }) };
    }
    if (p.state !== 'saved') {
      const { stdout } = seen(statusQuery(p, etcd));
      return { ...shown(p, stdout), own: isOwn(stdout), member: etcd.name, peer: etcd.peer };
    }
    if (done?.status !== 'done') return shown(p, '');
    const found = { ...shown(p, done.stdout), member: etcd.name, peer: etcd.peer };
    return statusIn(done.stdout) === undefined
      ? { ...found, failed: true, msg: `etcdutl does not see a snapshot with keys in "${p.path}"` }
      : found;
  },
});
