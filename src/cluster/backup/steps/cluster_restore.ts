import { posix } from 'node:path';
import { z } from 'zod';
import { BackupCluster, OpenedBackup } from '../contents.ts';
import { keysFileOf } from '../../kubeadm-config/keys-path.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { imageConfiguration } from '../../offline/kubeadm.ts';
import { backupRefusal, judgeRestore, Restore, RestoreCluster, restoreMarkFile } from '../restore.ts';
import { RuleNode } from '../../model/rule.ts';
import { NodeState } from '../../model/snapshot.ts';
import { endpointText } from '../../../core/address.ts';
import { clusterCaQuery } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import { contentOf } from '../../../host/content.ts';
import { crictl } from '../../../host/crictl.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, optional, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { restoreMarkOf, restoreMarkQuery } from '../host/backup-archive.ts';
import { answersOfHosts, clusterParam, computed, nodeParam } from '../../model/params.ts';
import { defaultData, keptPath, stagedIn, staging, swapping } from '../../etcd/host/etcd-files.ts';
import { restoredRevision } from '../../etcd/revision.ts';
import { kubectlWords } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['checked', 'begun', 'image_pulled', 'data_restored', 'confirmed', 'finished']),
    '`checked` chooses the control plane that gets the data, and fails if the cluster still has one. `begun` checks the backup against the inventory, and marks the host. `image_pulled` gives it the image of etcd that kubeadm will use, and `data_restored` the data. `confirmed` reads that data through the API. `finished` removes the mark',
  ),
  hosts: optional(
    computed(answersOfHosts(NodeState)),
    'With `checked`: for each host its `hlb_node` as `node`, and the result of `node_info` as `state`',
  ),
  backup: optional(
    computed(OpenedBackup),
    'With `begun`, `data_restored` and `confirmed`: the result of `cluster_backup`, which has opened it on this host',
  ),
  file: withDefault(text(), '', 'With `begun`: the backup on the controller, for the next run'),
  image: withDefault(text(), '', 'With `data_restored`: the result of `image_pulled`'),
  cluster: clusterParam(
    RestoreCluster.extend(BackupCluster.shape).extend(
      ClusterModel.pick({ kubeadm_skip_phases: true, kube_proxy: true }).shape,
    ),
  ),
  node: nodeParam(RuleNode.pick({ node_name: true, node_address: true })),
});
type Params = z.output<typeof params>;

const dataOf = (p: Params): string => p.cluster.kubeadm_config.etcd?.local?.dataDir ?? defaultData;
const memberQuery = (p: Params) => file(`${dataOf(p)}/member`);
const keysQuery = (p: Params) => file(keysFileOf(p.cluster));

function beginning(p: Params, backup: OpenedBackup, seen: Seen): Plan {
  // Until the host has the CA of a backup, another one may take its place.
  const mark = seen(clusterCaQuery).exists ? restoreMarkOf(seen) : undefined;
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
  const [image, name, data] = [p.image, p.node.node_name, dataOf(p)];
  const peer = `https://${endpointText(p.node.node_address, 2380)}`;
  const snapshot = {
    path: `${backup.path}/etcd.db`,
    initial_cluster: { [name]: peer },
    token: `hlb-${Math.floor(context.now)}`,
    revision: restoredRevision([], context.now),
  };
  // The script of a killed run may still be at work.
  const script = `exec 9<${restoreMarkFile} && flock 9 || exit
[ ! -e ${quote(memberQuery(p).path)} ] || exit 0
${staging(snapshot, { image, name, peer, data })}
${swapping(data, keptPath(data, context))}
rm -rf -- ${quote(stagedIn(data))}`;
  const summary = `restore the backup of ${backup.manifest.created} into ${data}`;
  return plan([runShell(script, { detach: true, timeoutMs: 900_000, summary })]);
}

function pulling(p: Params): Plan {
  const script = `config=$(mktemp) && trap 'rm -f "$config"' EXIT && printf %s ${quote(imageConfiguration(p.cluster))} >"$config" || exit
image=$(kubeadm config images list --config "$config" | grep '/etcd[:@][^/]*$') || exit
${crictl} inspecti "$image" >/dev/null 2>&1 || ${crictl} pull "$image" >&2 || exit
echo "$image"`;
  return plan([runShell(script, { detach: true, timeoutMs: 900_000, summary: 'pull the image of etcd' })]);
}

/** If etcd had started without the data, the API server would have created its namespaces after the backup. */
function confirming({ manifest }: OpenedBackup): Plan {
  const get = quoteAll(kubectlWords(adminKubeconfig, ['get']));
  const script = `found=$(${get} namespace kube-system '--output=jsonpath={.metadata.creationTimestamp}') || exit
expr "$found" '<' ${quote(manifest.created)} >/dev/null || { echo "The API does not serve the backup: its cluster was created at $found" >&2; exit 1; }
${get} secrets --all-namespaces >/dev/null`;
  return plan([runShell(script, { timeoutMs: 900_000, summary: 'read the restored data through the API' })]);
}

/** The mark ties an interrupted restore to its backup, and makes `hlb plan` list it. */
export default defineStep({
  name: 'cluster_restore',
  summary: 'Checks and marks the restore of a cluster that has lost all control planes, and gives a new one the data',
  params,
  returns: Restore.extend({ image: z.string().meta({ description: 'With `image_pulled`: that of etcd' }) }).partial(),
  convergence: (p) =>
    p.state === 'checked' ? 'reads' : ['image_pulled', 'confirmed'].includes(p.state) ? 'always' : 'converges',
  observe: (p) => {
    if (p.state === 'checked') return [];
    return p.state === 'finished'
      ? [restoreMarkQuery]
      : [restoreMarkQuery, memberQuery(p), keysQuery(p), clusterCaQuery];
  },
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'checked') {
      const found = judgeRestore(p.cluster, p.hosts ?? []);
      return found.ok
        ? plan([], { why: 'the control planes are lost' })
        : refuse(found.error.message, { help: found.error.help });
    }
    if (p.state === 'finished') return plan(seen(restoreMarkQuery).exists ? [removePath(restoreMarkFile)] : []);
    if (p.state === 'image_pulled') return pulling(p);
    if (p.backup === undefined) return refuse(`The state "${p.state}" needs "backup"`);
    if (p.state === 'confirmed') return confirming(p.backup);
    return p.state === 'begun' ? beginning(p, p.backup, seen) : restoringData(p, p.backup, seen, context);
  },
  result: (p, _seen, _plan, [done]) => {
    if (p.state === 'image_pulled' && done?.status === 'done') return { image: done.stdout.trim() };
    const found = p.state === 'checked' ? judgeRestore(p.cluster, p.hosts ?? []) : undefined;
    return found?.ok === true ? { ...found.value } : {};
  },
});
