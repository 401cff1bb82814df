import { posix } from 'node:path';
import { z } from 'zod';
import { authorityFiles, BackupCluster, backupPaths, judgeBackup, OpenedBackup } from '../../cluster/backup.ts';
import { caText, certificateFingerprints, clusterCa, clusterCaQuery } from '../../ha/certificate.ts';
import { file } from '../../host/ask.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../module/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../../module/define.ts';
import { adminKubeconfig } from '../../module/kubernetes.ts';
import type { Inputs } from '../../module/need.ts';
import { choice, dict, filledText, int, list, path, required, text, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { packing } from '../lib/backup-archive.ts';
import { clusterParam } from '../lib/cluster-params.ts';

const params = z
  .strictObject({
    state: required(
      choice(['packed', 'fetched', 'opened', 'keys_installed', 'authorities_installed', 'files_installed']),
      '`packed` packs the snapshot in `path` with the files of this control plane. `fetched` saves that archive as `file`, encrypted to `backup_recipients`. `opened` decrypts `file`, unpacks it into `path` and verifies it. `keys_installed` gives the host the keys of an opened backup that encrypt the Secrets, and `authorities_installed` its CAs and the key of the service accounts as well. `files_installed` adds the files that `kubeadm_config` names and the host lacks',
    ),
    path: required(path(), 'A folder on the host for nothing else. The snapshot in it has the name etcd.db'),
    file: withDefault(text(), '', 'The encrypted backup on the controller'),
    identity: withDefault(text(), '', 'With `opened`: the file on the controller with the private key'),
    ca: withDefault(
      dict(list(filledText())),
      {},
      'With `opened`: the `ca` of `node_info` for other hosts, by name. The backup must belong to their cluster, and to that of this host',
    ),
    timeout: withDefault(int({ min: 1 }), 600, 'Time limit in seconds'),
    cluster: clusterParam(BackupCluster),
  })
  .refine((p) => p.file !== '' || (p.state !== 'fetched' && p.state !== 'opened'), {
    error: 'Name the backup on the controller',
    path: ['file'],
  })
  .refine((p) => p.identity !== '' || p.state !== 'opened', {
    error: 'Name the file with the private key',
    path: ['identity'],
  });
type Params = z.output<typeof params>;

const archiveOf = (p: Params): string => posix.join(p.path, 'backup.tar.gz');
const needOf = (p: Params) => ({ kind: 'file', src: p.file, identity: p.identity }) as const;
const limited = (p: Params, summary: string) => ({ detach: true, timeoutMs: p.timeout * 1000, summary });

function packed(p: Params): Plan {
  if (p.cluster.kubeadm_config.etcd?.external !== undefined) {
    return refuse('hlb cannot restore a cluster with an external etcd, so it makes no backup of one', {
      help: 'Remove "backup_recipients" to get a plain snapshot',
    });
  }
  const script = `umask 077\nw=${quote(p.path)}\nrm -rf -- "$w/files"\n${packing(p.cluster)}`;
  return plan([runShell(script, limited(p, 'pack the snapshot, the keys and the files of the control plane'))]);
}

const archiveQuery = (p: Params) => file(archiveOf(p), { hashes: ['sha256'] });

function fetching(p: Params, seen: Seen, { check }: Context): Plan {
  const recipients = p.cluster.backup_recipients;
  if (recipients.length === 0)
    return refuse('Expected a public key in "backup_recipients", found none', { help: 'Make one with "age-keygen"' });
  if (check) return plan([], { why: 'check mode brings nothing to the controller', skip: true });
  const fact = seen(archiveQuery(p));
  const sha256 = fact.exists ? fact.hashes.sha256 : undefined;
  if (sha256 === undefined) return refuse(`Expected the archive ${archiveOf(p)}, found none`);
  const place = { remotePath: archiveOf(p), localPath: p.file };
  return plan([], { effects: [{ kind: 'save-file', ...place, sha256, isLarge: true, recipients }] });
}

function opening(p: Params, inputs: Inputs): Plan {
  const script = `umask 077; export LC_ALL=C
cd -- ${quote(p.path)} || exit
tar -xpzf backup.tar.gz || exit
rm -f backup.tar.gz
cat manifest.json files${clusterCa}
grep -m 1 ' server: ' files${adminKubeconfig}
sha256sum SHA256SUMS
sha256sum -c SHA256SUMS
exit 0`;
  return plan([
    { ...removePath(p.path), quiet: true },
    { kind: 'make-directory', path: p.path, parents: true, mode: 0o700, quiet: true },
    writeFile(archiveOf(p), inputs(needOf(p)).content, { mode: 0o600 }),
    runShell(script, limited(p, `unpack and verify ${posix.basename(p.file)}`)),
  ]);
}

/** Defines the shell function `put`, which copies a file of the backup to its place, and keeps the one that it replaces. */
const putFunction = (p: Params, { now }: Context): string => `cd -- ${quote(p.path)} || exit
kept=/var/lib/hlb/replaced-${Math.floor(now)}
put() {
! cmp -s -- "files$1" "$1" || return 0
[ ! -e "$1" ] || (umask 077; mkdir -p -- "$kept\${1%/*}" && cp -pL -- "$1" "$kept$1") || return
(umask 022; mkdir -p -- "\${1%/*}/") && cp -p -- "files$1" "$1.hlb-new" && mv -f -- "$1.hlb-new" "$1"
}`;

const putKeys = `keys=$(sed -n 's/.*"encryption_file": "\\([^"]*\\)".*/\\1/p' manifest.json) || exit
[ -z "$keys" ] || put "$keys" || exit`;

function installing(p: Params, context: Context): Plan {
  const putting = (script: string, what: string): Plan =>
    plan([runShell(`${putFunction(p, context)}\n${script}`, { summary: `install the ${what} of the backup` })]);
  if (p.state === 'keys_installed') return putting(putKeys, 'encryption keys');
  if (p.state === 'authorities_installed')
    return putting(`${putKeys}\nfor f in ${authorityFiles.join(' ')}; do put "$f" || exit; done`, 'CAs and keys');
  // The rest of /etc/kubernetes belongs to the machine that made the backup.
  const named = backupPaths(p.cluster).filter((one) => one !== '/etc/kubernetes');
  if (named.length === 0) return plan([], { why: 'no flag names a file' });
  const script = `for p in ${quoteAll(named)}; do [ ! -e "files$p" ] || find "files$p" -type f || exit; done >list
while IFS= read -r f; do [ -e "\${f#files}" ] || put "\${f#files}" || exit; done <list`;
  return putting(script, 'files');
}

/** The private key stays on the controller, and the content of a backup is never on its disk unencrypted. */
export default defineModule({
  name: 'cluster_backup',
  summary: 'Saves an encrypted backup with all that a rebuild of the cluster needs, or opens one on a host',
  examples: [
    'cluster_backup:\n  state: fetched\n  path: /var/lib/hlb/backup\n  file: /srv/backups/today.tar.gz.age',
    'cluster_backup:\n  state: opened\n  path: /var/lib/hlb/backup\n  file: /srv/backups/today.tar.gz.age\n  identity: /media/safe/key.txt',
  ],
  params,
  returns: z.object(
    Object.fromEntries(
      Object.entries(OpenedBackup.shape).map(([name, field]) => [name, field.optional().meta({ ...field.meta() })]),
    ),
  ),
  convergence: () => 'always',
  needs: (p: Params) => (p.state === 'opened' ? [needOf(p)] : []),
  observe: (p) => (p.state === 'opened' ? [clusterCaQuery] : p.state === 'fetched' ? [archiveQuery(p)] : []),
  plan: (p, seen, inputs, context) => {
    if (p.state === 'packed') return packed(p);
    if (p.state === 'fetched') return fetching(p, seen, context);
    if (p.state === 'opened') return opening(p, inputs);
    return installing(p, context);
  },
  result: (p, seen, _plan, done, _inputs, { host }) => {
    const last = done.at(-1);
    if (p.state !== 'opened' || last?.status !== 'done') return {};
    const ca = { ...p.ca, [host]: certificateFingerprints(caText(seen(clusterCaQuery))) };
    const found = judgeBackup(last.stdout, { cluster_name: p.cluster.cluster_name, ca });
    if (!found.ok) return { failed: true, msg: `"${p.file}" ${found.error}` };
    return {
      path: p.path,
      id: /^(\w{64}) +SHA256SUMS$/m.exec(last.stdout)?.[1] ?? '',
      endpoint: /^ +server: https:\/\/(\S+)/m.exec(last.stdout)?.[1] ?? '',
      authorities: certificateFingerprints(last.stdout).length,
      manifest: found.value,
    };
  },
  mayDisrupt: () => ['nothing'],
});
