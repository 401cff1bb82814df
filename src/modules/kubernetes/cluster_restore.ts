import { posix } from 'node:path';
import { z } from 'zod';
import { BackupCluster, OpenedBackup } from '../../cluster/backup.ts';
import { backupRefusal, judgeRestore, RestoreCluster, restoreMarkFile } from '../../cluster/rules/restore.ts';
import { RuleNode } from '../../cluster/rules/rule.ts';
import { NodeState } from '../../cluster/state.ts';
import { endpointText } from '../../core/address.ts';
import { file } from '../../host/ask.ts';
import { contentOf } from '../../host/content.ts';
import { quote } from '../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../module/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../../module/define.ts';
import { choice, int, optional, required, text, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { restoreMarkOf, restoreMarkQuery } from '../lib/backup-archive.ts';
import { answersOfHosts, clusterParam, computed, nodeParam } from '../lib/cluster-params.ts';
import { defaultData, keptPath, restoring, revisionBump } from '../lib/etcd-files.ts';

const params = z.strictObject({
  state: required(
    choice(['checked', 'begun', 'data_restored', 'finished']),
    '`checked` chooses the control plane that gets the data, and fails if the cluster still has one. `begun` checks the backup against the inventory, and marks the host. `data_restored` gives it the data of etcd, before kubeadm runs. `finished` removes the mark',
  ),
  hosts: optional(
    computed(answersOfHosts(NodeState)),
    'With `checked`: for each host its `hlb_node` as `node`, and the result of `node_info` as `state`',
  ),
  backup: optional(
    computed(OpenedBackup),
    'With `begun` and `data_restored`: the result of `cluster_backup`, which has opened it on this host',
  ),
  file: withDefault(text(), '', 'With `begun`: the backup on the controller, for the next run'),
  timeout: withDefault(int({ min: 1 }), 900, 'Time limit in seconds'),
  cluster: clusterParam(RestoreCluster.extend(BackupCluster.shape)),
  node: nodeParam(RuleNode.pick({ node_name: true, node_address: true })),
});
type Params = z.output<typeof params>;

const dataOf = (p: Params): string => p.cluster.kubeadm_config.etcd?.local?.dataDir ?? defaultData;
const memberQuery = (p: Params) => file(`${dataOf(p)}/member`);
const keysQuery = (p: Params) => file(p.cluster.encryption_file);

function beginning(p: Params, backup: OpenedBackup, seen: Seen): Plan {
  const mark = restoreMarkOf(seen);
  const refusal = backupRefusal(p.cluster, backup, mark);
  if (refusal !== undefined) return refuse(refusal.message, { help: refusal.help });
  if (mark !== undefined) return plan([], { why: 'the restore of this backup has begun' });
  // The API server would use both, although they are not of the backup.
  const left = [memberQuery(p), ...(backup.manifest.encryption_file === '' ? [keysQuery(p)] : [])].find(
    (one) => seen(one).exists,
  );
  if (left !== undefined) return refuse(`The host has ${left.path} of an earlier cluster`, { help: 'Move it away' });
  return plan([
    { kind: 'make-directory', path: posix.dirname(restoreMarkFile), parents: true, quiet: true },
    writeFile(restoreMarkFile, contentOf(`${JSON.stringify({ id: backup.id, file: p.file })}\n`), { mode: 0o644 }),
  ]);
}

function restoringData(p: Params, backup: OpenedBackup, seen: Seen, context: Context): Plan {
  if (restoreMarkOf(seen)?.id !== backup.id) return refuse('The restore of this backup has not begun on this host');
  if (seen(memberQuery(p)).exists) return plan([], { why: 'etcd has the data of the backup' });
  const [image, name, data] = [backup.manifest.etcd_image, p.node.node_name, dataOf(p)];
  const peer = `https://${endpointText(p.node.node_address, 2380)}`;
  const snapshot = {
    path: `${backup.path}/etcd.db`,
    initial_cluster: { [name]: peer },
    bump_revision: revisionBump,
    token: `hlb-${Math.floor(context.now)}`,
  };
  // The script of a killed run may still be at work.
  const script = `exec 9<${restoreMarkFile} && flock 9 || exit
[ ! -e ${quote(memberQuery(p).path)} ] || exit 0
crictl inspecti ${quote(image)} >/dev/null 2>&1 || crictl pull ${quote(image)} || exit
${restoring(snapshot, { image, name, peer, data }, keptPath(data, context))}`;
  const summary = `restore the backup of ${backup.manifest.created} into ${data}`;
  return plan([runShell(script, { detach: true, timeoutMs: p.timeout * 1000, summary })]);
}

/** The mark ties an interrupted restore to its backup, and makes `hlb plan` list it. */
export default defineModule({
  name: 'cluster_restore',
  summary: 'Checks and marks the restore of a cluster that has lost all control planes, and gives a new one the data',
  examples: [
    'cluster_restore:\n  state: checked\n  hosts: "{{ hosts }}"\nrun_once: true\nregister: restore',
    'cluster_restore:\n  state: data_restored\n  backup: "{{ opened }}"',
  ],
  params,
  returns: z.object({
    first: z.string().optional().meta({ description: 'With `checked`: the control plane that gets the data' }),
    file: z.string().optional().meta({ description: 'With `checked`: the backup of an interrupted run, or empty' }),
    is_created: z.boolean().optional().meta({ description: 'With `checked`: whether kubeadm has finished on `first`' }),
  }),
  convergence: (p) => (p.state === 'checked' ? 'reads' : 'converges'),
  observe: (p) => {
    if (p.state === 'checked') return [];
    return p.state === 'finished' ? [restoreMarkQuery] : [restoreMarkQuery, memberQuery(p), keysQuery(p)];
  },
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'checked') {
      const found = judgeRestore(p.cluster, p.hosts ?? []);
      return found.ok
        ? plan([], { why: 'the control planes are lost' })
        : refuse(found.error.message, { help: found.error.help });
    }
    if (p.state === 'finished') return plan(seen(restoreMarkQuery).exists ? [removePath(restoreMarkFile)] : []);
    if (p.backup === undefined) return refuse(`The state "${p.state}" needs "backup"`);
    return p.state === 'begun' ? beginning(p, p.backup, seen) : restoringData(p, p.backup, seen, context);
  },
  result: (p) => {
    const found = p.state === 'checked' ? judgeRestore(p.cluster, p.hosts ?? []) : undefined;
    return found?.ok === true ? { ...found.value } : {};
  },
  mayDisrupt: () => ['nothing'],
});
