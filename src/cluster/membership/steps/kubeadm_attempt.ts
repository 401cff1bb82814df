import { z } from 'zod';
import { fileText } from '../../../host/content.ts';
import { components } from '../../model/components.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { clusterCa } from '../../model/certificate.ts';
import { attempt, command, containers, file, silence, unit } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { crictlWords } from '../../../host/crictl.ts';
import type { FileQuery, Observation } from '../../../host/observation.ts';
import { quote } from '../../../host/quote.ts';
import { removePath, run, runShell } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import {
  caKeyQuery,
  certificateQuery,
  isRegistered,
  progressQueries,
  unfinishedMark,
  unfinishedOf,
} from '../../../modules/contract/kubeadm-progress.ts';
import { bootstrapKubeconfig, kubeletKubeconfig, manifestsDirectory } from '../../../modules/contract/kubernetes.ts';
import { choice, int, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { places } from '../../control-plane/certificate-places.ts';
import { clusterParam } from '../../model/params.ts';
import { flagIn, flagOnHost, manifestQueryOf } from '../../control-plane/host/control-plane.ts';
import { marking } from '../host/kubeadm-run.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['ended', 'cleaned']),
    '`ended` waits for a kubeadm that an interrupted run has left at work. `cleaned` removes what would stop the next attempt',
  ),
  timeout: withDefault(int({ min: 1 }), 600, 'With `ended`: seconds to wait'),
  cluster: clusterParam(z.object({ kubeadm_config: ClusterModel.shape.kubeadm_config })),
});
type Params = z.output<typeof params>;

/**
 * An init or a join holds the lock of the mark until its last step; flock would create a missing file, so the shell opens it.
 * Any other kubeadm, such as an upgrade or one that the operator has started, is found by the name of its process.
 */
const endScript = `end=$(($(date +%s) + $2))
[ ! -e "$1" ] || flock --wait "$2" 0 <"$1" || exit
while grep -qsx kubeadm /proc/[0-9]*/comm; do [ "$(date +%s)" -lt "$end" ] || exit 1; sleep 1; done`;

export const endQuery = ({ timeout }: Pick<Params, 'timeout'>) =>
  command(['/bin/sh', '-c', endScript, 'sh', unfinishedMark, String(timeout)], {
    timeoutMs: (timeout + 10) * 1000,
    answers: [0, 1].map((code) => ({ code, says: silence })),
  });

const kubelet = unit('kubelet');
const podsQuery = (component: string) => attempt(containers(component));

/** The inventory may name another directory than the earlier attempt has used. */
function dataQueries({ cluster }: Params, seen: Seen): readonly FileQuery[] {
  const manifest = fileText(seen.maybe(manifestQueryOf('etcd'))) ?? '';
  // Data only ever prevents a removal, so with a damaged manifest it is safer to look at the path in the container.
  const used = flagOnHost(manifest, 'data-dir') ?? flagIn(manifest, 'data-dir');
  const directories = new Set([used, cluster.kubeadm_config.etcd?.local?.dataDir ?? '/var/lib/etcd']);
  return [...directories].flatMap((path) => (path ? [file(`${path}/member`)] : []));
}

function queries(p: Params, seen: Seen): readonly Observation[] {
  if (p.state === 'ended') return [endQuery(p)];
  const first = [...progressQueries(seen.maybe), ...components.map(manifestQueryOf)];
  if (unfinishedOf(seen.maybe) === '') return first;
  return [...first, kubelet, ...dataQueries(p, seen), ...components.map(podsQuery)];
}

/** kubeadm writes a key before its certificate, so the time of the key says who made both. */
function issuedRemoval(path: string): string {
  const key = path.replace(/\.crt$/, '.key');
  const files = [...new Set([path, key])].join(' ');
  return `[ -z "$(find ${key} -newer ${unfinishedMark} 2>/dev/null)" ] || rm -f ${files} || exit`;
}

/**
 * kubeadm keeps a certificate or a kubeconfig that exists, and fails if the inventory now names another address. Other files
 * in its folders stay: the operator may just have added the one for whose lack the attempt failed.
 */
const removeIssued = runShell(
  Object.values(places)
    .map(({ path }) => issuedRemoval(path))
    .join('\n'),
  { summary: 'remove the certificates and kubeconfigs that the failed attempt has issued, but not its CAs' },
);

/** Removes the static pods of a host without data. If etcd has written data in the meantime, its manifest stays. */
function removePods(p: Params, seen: Seen): readonly Change[] {
  const manifests = components.filter((one) => seen(manifestQueryOf(one)).exists);
  if (manifests.length === 0) return [];
  const ids = components.flatMap((one) => {
    const found = seen(podsQuery(one));
    return found.answered ? found.fact.sandboxes.map(({ id }) => id) : [];
  });
  const stillEmpty = dataQueries(p, seen).map(({ path }) => `[ ! -e ${quote(path)} ]`);
  return [
    ...(ids.length === 0 ? [] : [run(crictlWords('rmp', '--force', ...ids), { summary: 'stop the control plane' })]),
    runShell(`${stillEmpty.join(' && ')} || { echo 'etcd has just started: run the playbook again' >&2; exit 1; }`, {
      summary: 'check that etcd still has no data',
      quiet: true,
    }),
    ...manifests.map((one) => removePath(`${manifestsDirectory}/${one}.yaml`)),
  ];
}

function cleaning(p: Params, seen: Seen): Plan {
  const unfinished = unfinishedOf(seen.maybe);
  if (unfinished === '') return plan([], { why: 'no attempt of kubeadm is unfinished' });
  if (unfinished === 'join' && isRegistered(seen.maybe))
    return plan([], { why: 'the cluster has accepted the kubelet, so the next join only completes the node' });
  const data = dataQueries(p, seen);
  const hasData = data.some((one) => seen(one).exists);
  if (unfinished === 'init' && !hasData && seen(certificateQuery).exists) {
    return refuse(
      `This host has been a node of a cluster, but etcd has no data in ${data.map(({ path }) => path).join(' or ')}`,
      { help: 'Mount or restore the data. To give that cluster up, run "hlb reset"' },
    );
  }
  return plan([
    ...marking(unfinished, seen),
    ...(seen(kubelet).loadState === 'loaded'
      ? [{ kind: 'systemctl', verb: 'stop', unit: 'kubelet.service', scope: 'system' } as const]
      : []),
    ...(hasData ? [] : removePods(p, seen)),
    // A member of the cluster's etcd may vote already, and needs its certificates.
    ...(hasData && unfinished === 'join' ? [] : [removeIssued]),
    removePath(kubeletKubeconfig),
    removePath(bootstrapKubeconfig),
    // A worker gets this file from its join, which refuses to replace it.
    ...(unfinished === 'join' && !seen(caKeyQuery).exists ? [removePath(clusterCa)] : []),
  ]);
}

/** Never runs `kubeadm reset`, and never removes data of etcd or the key of a CA. */
export default defineStep({
  name: 'kubeadm_attempt',
  summary: 'Waits for a running kubeadm, or prepares the next attempt after an unfinished `init` or `join`',
  params,
  farReaching: true,
  // The attempt stays unfinished until kubeadm_init or kubeadm_join has succeeded.
  convergence: (p) => (p.state === 'ended' ? 'reads' : 'always'),
  observe: queries,
  plan: (p, seen) => {
    if (p.state === 'cleaned') return cleaning(p, seen);
    if (seen(endQuery(p)).code === 0) return plan([], { why: 'kubeadm does not run' });
    return refuse(`The kubeadm of an earlier run is still at work after ${p.timeout} s`, {
      help: 'Find it with "pgrep -a kubeadm", and end it',
    });
  },
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : ['nothing']),
});
