import { posix } from 'node:path';
import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { clusterCa } from '../../ha/certificate.ts';
import { etcdctlFunction } from '../../ha/etcdctl.ts';
import { command, containers } from '../../host/ask.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { runShell } from '../../module/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../../module/define.ts';
import { choice, dict, filledText, int, optional, path, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { holdsCluster } from '../lib/backup-archive.ts';
import { manifestQueryOf, stoppedQueryOf } from '../lib/control-plane.ts';
import {
  databaseIn,
  etcdutlFunction,
  keptPath,
  type Member,
  memberOf,
  restoring,
  revisionBump,
  statusIn,
} from '../lib/etcd-files.ts';
import { complaintOf } from '../lib/kubectl.ts';
import { savedExternal, savingExternal } from './etcd_snapshot/external.ts';
import { counting, objectsIn } from './etcd_snapshot/scratch.ts';

const params = z
  .strictObject({
    path: required(path(), 'Path of the snapshot on the host'),
    state: withDefault(
      choice(['saved', 'verified', 'counted', 'restored']),
      'saved',
      "`saved`: take a snapshot of the running etcd and verify it; `verified`: only verify the file; `counted`: restore it into a scratch etcd, and count its `objects`; `restored`: replace the data of this host's member with it, while etcd is stopped on every host",
    ),
    source: withDefault(
      choice(['member', 'disk']),
      'member',
      'With `saved`: `member` asks the running etcd; `disk` copies its database, which works only while etcd is stopped or has no quorum',
    ),
    initial_cluster: withDefault(
      dict(filledText()),
      {},
      'With `restored`: the peer URL of every member by its name, the same on each host, such as "https://192.0.2.11:2380"',
    ),
    token: optional(
      filledText(),
      'With `restored`: a text that is the same on each host and new for each restore. It gives the cluster a new id, so that it rejects former members',
    ),
    bump_revision: withDefault(
      int({ min: 0 }),
      revisionBump,
      'With `restored`: amount to add to the revision, so that no controller sees it decrease; 0 keeps the revision',
    ),
    timeout: withDefault(int({ min: 1 }), 600, 'Time limit in seconds'),
  })
  .refine((p) => p.state !== 'restored' || Object.keys(p.initial_cluster).length > 0, {
    error: 'Name every member of the restored cluster',
    path: ['initial_cluster'],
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
function saving(p: Params, { image, data }: Member): string {
  const made = `${data}/.hlb-snapshot.db`;
  return `${etcdctlFunction()}
umask 077
trap ${quote(`rm -f -- ${quoteAll([made, `${made}.part`, `${p.path}.part`])}`)} EXIT
mkdir -p -- ${quote(folderOf(p))} || exit
${etcdutlFunction(image, [folderOf(p)])}
e --command-timeout=${p.timeout}s snapshot save ${quote(made)} >&2 || exit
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

const optionsOf = (p: Params) => ({
  detach: true,
  timeoutMs: p.timeout * 1000,
  touches: ['etcd', `file:${folderOf(p)}`],
});

const apiServer = manifestQueryOf('kube-apiserver');

function planWithoutMember(p: Params, seen: Seen): Plan {
  if (!seen(apiServer).exists)
    return refuse('kubeadm has made no etcd on this host', { help: 'Run this on a control plane' });
  if (p.state === 'saved')
    return plan([
      runShell(savingExternal(p.path), { ...optionsOf(p), summary: `save a snapshot of etcd to ${p.path}` }),
    ]);
  return refuse(`The API server of this host uses an external etcd, for which only "state: saved" works`, {
    help: 'Use etcdutl on the hosts of that etcd',
  });
}

function planFor(p: Params, seen: Seen, etcd: Member, context: Context): Plan {
  const options = optionsOf(p);
  const runs = seen(containers('etcd')).containers.some((one) => one.name === 'etcd' && one.state === 'running');
  if (p.state === 'saved') {
    if (!runs && p.source === 'member')
      return refuse('etcd does not run here', { help: 'Save the snapshot on a control plane whose etcd is healthy' });
    const script = p.source === 'member' ? saving(p, etcd) : savingFromDisk(p, etcd);
    return plan([runShell(script, { ...options, summary: `save a snapshot of etcd to ${p.path}` })]);
  }
  if (runs) {
    return refuse('etcd runs here: its data cannot be replaced under it', {
      help: 'Stop the API servers and etcd of every control plane first, with "apiserver_restart" and "state: stopped"',
    });
  }
  if (p.initial_cluster[etcd.name] !== etcd.peer) {
    const wanted = p.initial_cluster[etcd.name] ?? 'not there';
    return refuse(`The member of this host is ${etcd.name} at ${etcd.peer}, and in "initial_cluster" it is ${wanted}`);
  }
  const status = statusIn(seen(statusQuery(p, etcd)).stdout);
  if (status === undefined) return refuse(`"${p.path}" is not a snapshot: ${complaintOf(seen(statusQuery(p, etcd)))}`);
  if (!isOwn(seen(statusQuery(p, etcd)).stdout)) {
    return refuse(
      `"${p.path}" is a snapshot of another cluster: it does not hold the certificate authority of this one`,
      {
        help: 'Restore a snapshot that "etcd-snapshot.yml" has saved of this cluster',
      },
    );
  }
  const change = runShell(restoring(p, etcd, keptPath(etcd.data, context)), {
    ...options,
    summary: `restore the etcd member ${etcd.name} from ${p.path} (revision ${status.revision})`,
  });
  return plan([change]);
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
  summary: 'Saves a snapshot of etcd, verifies one, or restores a stopped member from it',
  examples: [
    'etcd_snapshot:\n  path: /var/backups/etcd/today.db',
    'etcd_snapshot:\n  path: /var/backups/etcd/today.db\n  state: verified',
    'etcd_snapshot:\n  path: /root/snapshot.db\n  state: restored\n  initial_cluster:\n    cp1: https://192.0.2.11:2380\n    cp2: https://192.0.2.12:2380\n    cp3: https://192.0.2.13:2380',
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
    objects: z.record(z.string(), z.int()).optional().meta({ description: 'With `counted`: their number by kind' }),
    kept: z.string().optional().meta({ description: 'Folder with the data that a restore has replaced' }),
  }),
  convergence: (p) => (p.state === 'verified' ? 'reads' : 'always'),
  observe: (p, seen) => {
    const first = [manifestQueryOf('etcd'), stoppedQueryOf('etcd'), containers('etcd')] as const;
    if (first.some((one) => seen.maybe(one) === undefined)) return first;
    const etcd = memberOf(seen);
    if (etcd === undefined) return [...first, apiServer];
    return p.state === 'saved' ? first : [...first, statusQuery(p, etcd)];
  },
  plan: (p, seen, _inputs, context) => {
    const etcd = memberOf(seen);
    if (etcd === undefined) return planWithoutMember(p, seen);
    if (p.state === 'saved' || p.state === 'restored') return planFor(p, seen, etcd, context);
    const fact = seen(statusQuery(p, etcd));
    if (statusIn(fact.stdout) === undefined) return refuse(`"${p.path}" is not a snapshot: ${complaintOf(fact)}`);
    if (p.state === 'verified') return plan([], { why: 'a snapshot was only read' });
    const summary = `count the objects of ${p.path} in a scratch etcd`;
    return plan([runShell(counting(p.path, etcd.image), { ...optionsOf(p), summary })]);
  },
  result: (p, seen, _plan, [done], _inputs, context) => {
    const etcd = memberOf(seen);
    if (etcd === undefined) {
      if (done?.status !== 'done') return shown(p, '');
      return { ...shown(p, ''), ...(savedExternal(done.stdout) ?? { failed: true, msg: 'etcd reports no keys' }) };
    }
    if (p.state !== 'saved') {
      const kept = p.state === 'restored' && done?.status === 'done' ? { kept: keptPath(etcd.data, context) } : {};
      const objects = p.state === 'counted' && done?.status === 'done' ? { objects: objectsIn(done.stdout) } : {};
      const { stdout } = seen(statusQuery(p, etcd));
      return { ...shown(p, stdout), own: isOwn(stdout), member: etcd.name, peer: etcd.peer, ...kept, ...objects };
    }
    if (done?.status !== 'done') return shown(p, '');
    const found = { ...shown(p, done.stdout), member: etcd.name, peer: etcd.peer };
    return statusIn(done.stdout) === undefined
      ? { ...found, failed: true, msg: `etcdutl does not see a snapshot with keys in "${p.path}"` }
      : found;
  },
  // Reading a snapshot disrupts nothing, and a restore requires that etcd is already stopped.
  disrupts: () => ['nothing'],
  mayDisrupt: () => ['nothing'],
});
