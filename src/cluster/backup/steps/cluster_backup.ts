import { posix } from 'node:path';
import { z } from 'zod';
import { authorityFiles, BackupCluster, backupPaths, OpenedBackup } from '../contents.ts';
import { keysFileOf } from '../../kubeadm-config/keys-path.ts';
import { type Archive, judgeBackup, newClusterText, trustedIn, trustingText } from '../trust.ts';
import { trustedFile } from '../../model/backup-places.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { removePath, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import {
  choice,
  dict,
  filledText,
  int,
  list,
  optional,
  path,
  required,
  text,
  withDefault,
} from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { layoutOf, layoutQueries, packing } from '../host/backup-archive.ts';
import { clusterParam } from '../../model/params.ts';
import { damagedManifest } from '../../etcd/host/etcd-files.ts';
import { formerNamesQuery } from '../../kubeadm-config/host/former-names.ts';
import { defineStep } from '../../model/step.ts';

const readsFile = (state: string): boolean => /^opened$|_installed$/.test(state);

const writesTrust = (state: string): boolean => state === 'announced' || state === 'trusted';

const params = z
  .strictObject({
    state: required(
      choice([
        'inspected',
        'announced',
        'trusted',
        'packed',
        'fetched',
        'opened',
        'authorities_installed',
        'files_installed',
      ]),
      '`inspected` only reports. `announced` notes in the project that a new cluster begins, and `trusted` records the CA of this control plane in the project. `packed` packs the snapshot in `path` with the files of the control plane. `fetched` saves that archive as `file`, encrypted to `backup_recipients`, and tries whether `identity` opens it. The others verify `file` on the controller first: `opened` copies its snapshot and its encryption keys into `path`, `authorities_installed` gives a new control plane its CAs, its keys and the names of former endpoints, and `files_installed` the missing files that `kubeadm_config` names',
    ),
    path: withDefault(
      path(),
      '/var/lib/hlb/backup',
      'A folder on the host for nothing else. The snapshot in it has the name etcd.db',
    ),
    file: withDefault(text(), '', 'The backup on the controller'),
    identity: withDefault(text(), '', 'The file on the controller with the private key of age'),
    ca: withDefault(
      dict(list(filledText())),
      {},
      'After the loss of all control planes: the `ca` of `node_info` for each host, by name',
    ),
    absent: withDefault(list(path()), [], 'With `packed`: the files of CAs that the cluster does without'),
    keep: optional(int({ min: 1 }), "With `fetched`: how many of hlb's backups stay in the folder. Default: all"),
    cluster: clusterParam(BackupCluster.extend({ inventory_dir: z.string(), defaulted: ClusterModel.shape.defaulted })),
  })
  .refine((p) => p.file !== '' || (p.state !== 'fetched' && !readsFile(p.state)), {
    error: 'Name the backup on the controller',
    path: ['file'],
  })
  .refine((p) => p.identity !== '' || !readsFile(p.state), {
    error: 'Name the file with the private key',
    path: ['identity'],
  });
type Params = z.output<typeof params>;

const archiveNeed = (p: Params) => ({ kind: 'tree', src: p.file, identity: p.identity }) as const;
const trustedNeed = (p: Params) =>
  ({ kind: 'tree', src: posix.join(p.cluster.inventory_dir, trustedFile), mayBeAbsent: true }) as const;
const etcdCaQuery = file('/etc/kubernetes/pki/etcd/ca.crt', { contentLimit: 256 * 1024 });
const accountKeyQuery = file('/etc/kubernetes/pki/sa.pub', { contentLimit: 256 * 1024 });
const savedQuery = (p: Params) => file(posix.join(p.path, 'backup.tar.gz'), { hashes: ['sha256'] });

const archiveOf = (p: Params, inputs: Inputs): Archive =>
  new Map(inputs(archiveNeed(p)).files.map((one) => [one.relative, one]));

function trustedText(p: Params, inputs: Inputs): string {
  const content = inputs(trustedNeed(p)).files[0]?.content;
  return content?.kind === 'bytes' ? new TextDecoder().decode(content.bytes) : '';
}

function trusting(p: Params, seen: Seen, inputs: Inputs): Plan {
  const [known, name] = [trustedText(p, inputs), p.cluster.cluster_name];
  const added =
    p.state === 'announced' ? newClusterText(known, name) : trustingText(known, name, caText(seen(clusterCaQuery)));
  return plan([], { effects: added === '' ? [] : [{ kind: 'append-text', path: trustedNeed(p).src, text: added }] });
}

function packed(p: Params, seen: Seen): Plan {
  const layout = layoutOf(seen);
  if (layout === undefined) return damagedManifest(seen);
  const summary = 'pack the snapshot, the keys and the files of the control plane';
  return plan([runShell(packing(p.path, p.cluster, layout, p.absent), { detach: true, timeoutMs: 600_000, summary })]);
}

function fetching(p: Params, seen: Seen): Plan {
  const [fact, remotePath] = [seen(savedQuery(p)), savedQuery(p).path];
  const sha256 = fact.exists ? fact.hashes.sha256 : undefined;
  if (sha256 === undefined) return refuse(`Expected the file ${remotePath}, found none`);
  if (p.cluster.backup_recipients.length === 0)
    return refuse('Expected a public key in "backup_recipients", found none');
  const record = posix.join(posix.dirname(p.file), `.hlb-${encodeURIComponent(p.cluster.cluster_name)}.sha256`);
  return plan([], {
    effects: [
      {
        kind: 'save-file',
        remotePath,
        localPath: p.file,
        sha256,
        isLarge: true,
        recipients: p.cluster.backup_recipients,
      },
      {
        kind: 'try-key',
        path: p.file,
        identity: p.identity,
        sha256,
        mustFit: !p.cluster.defaulted.includes('backup_identity'),
      },
      {
        kind: 'retain-backups',
        path: record,
        added: posix.basename(p.file),
        ...(p.keep !== undefined && { keep: p.keep }),
      },
    ],
  });
}

const judged = (p: Params, seen: Seen, inputs: Inputs) =>
  judgeBackup(posix.basename(p.file), archiveOf(p, inputs), {
    cluster_name: p.cluster.cluster_name,
    project: trustedIn(trustedText(p, inputs), p.cluster.cluster_name),
    controlPlane: certificateFingerprints(caText(seen(clusterCaQuery))),
    etcd: certificateFingerprints(caText(seen(etcdCaQuery))),
    accountKey: caText(seen(accountKeyQuery)),
    nodes: p.ca,
  });

/** Returns the files of the backup that the inventory names. The rest of /etc/kubernetes belongs to the machine that made it. */
function namedFiles(p: Params, inputs: Inputs): readonly string[] {
  const named = backupPaths(p.cluster).filter((one) => posix.resolve(one) !== '/etc/kubernetes');
  return [...archiveOf(p, inputs).keys()]
    .flatMap((name) => /^files(\/.+)/.exec(name)?.[1] ?? [])
    .filter(
      (one) => one === posix.normalize(one) && named.some((start) => `${one}/`.startsWith(posix.join(start, '/'))),
    );
}

function copying(p: Params, seen: Seen, inputs: Inputs): Plan {
  const found = judged(p, seen, inputs);
  if (!found.ok) return refuse(`Cannot use the backup "${p.file}": ${found.error.message}`, { help: found.error.help });
  const archive = archiveOf(p, inputs);
  // The backup chooses neither the place nor the owner of a file, and no bit of its mode that runs a program as another user.
  const copy = (name: string, to: string, mask = 0o755): readonly Change[] => {
    const entry = archive.get(name);
    if (entry === undefined) return [];
    const folder = { kind: 'make-directory', path: posix.dirname(to), parents: true, quiet: true } as const;
    return [folder, writeFile(to, entry.content, { mode: entry.mode & mask })];
  };
  const install = (at: string): readonly Change[] => copy(`files${at}`, at);
  const keys = `files${found.value.manifest.encryption_file}`;
  if (p.state === 'files_installed')
    return plan(
      namedFiles(p, inputs)
        .filter((at) => !seen(file(at)).exists)
        .flatMap(install),
    );
  if (p.state === 'authorities_installed')
    return plan([
      ...[...authorityFiles, formerNamesQuery.path].flatMap(install),
      ...copy(keys, keysFileOf(p.cluster), 0o600),
    ]);
  return plan([
    { ...removePath(p.path), quiet: true },
    { kind: 'make-directory', path: p.path, parents: true, mode: 0o700, quiet: true },
    ...copy('etcd.db', `${p.path}/etcd.db`, 0o600),
    ...copy(keys, `${p.path}/keys.yaml`, 0o600),
  ]);
}

function planFor(p: Params, seen: Seen, inputs: Inputs, { check }: Context): Plan {
  if (p.state === 'inspected') return plan([], { why: 'the manifests were only read' });
  if (readsFile(p.state)) return copying(p, seen, inputs);
  if (p.state === 'packed') return packed(p, seen);
  if (check) return plan([], { why: 'check mode writes nothing on the controller', skip: true });
  return writesTrust(p.state) ? trusting(p, seen, inputs) : fetching(p, seen);
}

/** A backup is opened in the memory of the controller, and never unpacked on a disk. Give the task `diff: false`. */
export default defineStep({
  name: 'cluster_backup',
  summary:
    'Saves an encrypted backup with all that a rebuild of the cluster needs, or verifies one and copies its parts to a host',
  params,
  returns: z.object({
    ...OpenedBackup.partial().shape,
    damaged: z.boolean().optional().meta({ description: 'With `inspected`: whether a manifest prevents a backup' }),
    opens: z.boolean().optional().meta({ description: 'With `fetched`: whether `identity` has opened the saved file' }),
    keys_file: z.string().optional().meta({ description: 'With `opened`: the copy of its encryption keys, or empty' }),
  }),
  convergence: (p) => (p.state === 'inspected' ? 'reads' : 'always'),
  needs: (p: Params) =>
    readsFile(p.state) ? [archiveNeed(p), trustedNeed(p)] : writesTrust(p.state) ? [trustedNeed(p)] : [],
  observe: (p, _seen, inputs) => {
    if (p.state === 'inspected' || p.state === 'packed') return layoutQueries;
    if (p.state === 'fetched') return [savedQuery(p)];
    const named = p.state === 'files_installed' ? namedFiles(p, inputs) : [];
    return [clusterCaQuery, etcdCaQuery, accountKeyQuery, ...named.map((at) => file(at))];
  },
  plan: planFor,
  result: (p, seen, _plan, _done, inputs) => {
    if (p.state === 'inspected') return { damaged: layoutOf(seen) === undefined };
    const found = p.state === 'opened' ? judged(p, seen, inputs) : undefined;
    if (found?.ok !== true) return {};
    return { ...found.value, path: p.path, keys_file: found.value.manifest.encryption_file && `${p.path}/keys.yaml` };
  },
});
