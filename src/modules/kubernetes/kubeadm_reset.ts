import { z } from 'zod';
import { criSocket } from '../../cluster/kubeadm-config/documents.ts';
import { hlbDirectory } from '../../cluster/kubeadm-config/files.ts';
import { clusterCa } from '../../ha/certificate.ts';
import { etcdLookOf, etcdQuery } from '../../ha/etcd-status.ts';
import { removalOf } from '../../ha/quorum.ts';
import { directory, file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { removePath, run, runShell } from '../../module/change.ts';
import type { Seen } from '../../module/define.ts';
import { unfinishedMark } from '../../module/kubeadm-progress.ts';
import { bool, filledText, int, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { flagIn, manifestQueryOf } from '../lib/control-plane.ts';
import {
  adminKubeconfig,
  bootstrapKubeconfig,
  kubeletConfig,
  kubeletKubeconfig,
  manifestsDirectory,
} from '../../module/kubernetes.ts';
import { defineStep } from '../lib/step.ts';

const params = z.strictObject({
  check_quorum: withDefault(
    bool(),
    true,
    'Refuse if the other members of etcd would have no quorum, or if etcd on this host does not answer. Set to false only if this host is not a member any more, or to delete the whole cluster',
  ),
  cri_socket: withDefault(filledText(), criSocket, 'Socket of the container runtime'),
  cni: withDefault(bool(), false, 'Also remove the configuration of network plugins, which kubeadm keeps'),
  timeout: withDefault(
    int({ min: 1 }),
    300,
    'Time limit for kubeadm in seconds; it needs more time if no API server answers',
  ),
});
type Params = z.output<typeof params>;

const networks = directory('/etc/cni/net.d', { depth: 1 });
const manifests = directory(manifestsDirectory, { depth: 1 });
const etcd = manifestQueryOf('etcd');
const traces = [kubeletKubeconfig, bootstrapKubeconfig, adminKubeconfig, clusterCa, kubeletConfig, unfinishedMark].map(
  (path) => file(path),
);

/** Returns the files that a complete or interrupted init or join has left. */
function remains(seen: Seen): readonly string[] {
  const pods = seen(manifests).entries.map((one) => `${manifestsDirectory}/${one.path}`);
  return [...traces.filter((one) => seen(one).exists).map((one) => one.path), ...pods];
}

/** Returns why this host's etcd member must not be removed now; undefined if it may be removed. */
function quorumProblem(seen: Seen): string | undefined {
  const fact = seen(etcd);
  if (!fact.exists || fact.content === undefined) return undefined;
  const look = etcdLookOf(seen(etcdQuery));
  if (look.kind === 'unknown') return `etcd here gave no answer: ${look.reason}`;
  const name = flagIn(new TextDecoder().decode(fact.content), 'name');
  const own = look.members.find((one) => one.name === name);
  if (own === undefined) return undefined;
  const verdict = removalOf(look.members, own.name);
  return verdict.safe ? undefined : verdict.message;
}

const clean = `for f in ${manifestsDirectory}/* /var/lib/etcd/member; do [ ! -e "$f" ] || { echo "kubeadm has left $f" >&2; exit 1; }; done`;

function reset(p: Params): Change {
  return run(['kubeadm', 'reset', '--force', `--cri-socket=${p.cri_socket}`], {
    detach: true,
    timeoutMs: p.timeout * 1000,
    summary: 'kubeadm reset',
  });
}

/** Also removes the balancer if it is a static pod. Programs that still run on the host then cannot reach the API. */
export default defineStep({
  name: 'kubeadm_reset',
  summary: 'Removes everything that kubeadm has created on a host, including all static pods',
  params,
  returns: z.object({
    member_left: z.boolean().meta({
      description:
        'Whether kubeadm could not remove the member of this host from etcd: see `etcd_member` on another control plane',
    }),
  }),
  farReaching: true,
  convergence: () => 'converges',
  observe: (p) => [...traces, manifests, etcd, ...(p.cni ? [networks] : []), ...(p.check_quorum ? [etcdQuery] : [])],
  plan: (p, seen) => {
    const left = remains(seen);
    const plugins = p.cni ? seen(networks).entries.map((one) => one.path) : [];
    const cleaning = plugins.map((name): Change => removePath(`${networks.path}/${name}`));
    if (left.length === 0)
      return plan(cleaning, cleaning.length === 0 ? { why: 'the host has no files of kubeadm' } : {});
    const problem = p.check_quorum ? quorumProblem(seen) : undefined;
    if (problem !== undefined) {
      return refuse(`Resetting this host could cost etcd its quorum: ${problem}`, {
        help: 'Remove its member with "etcd_member" on another control plane first; then, or where the whole cluster goes, set "check_quorum: false"',
      });
    }
    // kubeadm exits with 0 even if it failed, so a second command checks the result.
    return plan([
      reset(p),
      runShell(clean, { summary: 'check that no files of the cluster are left', quiet: true }),
      { ...removePath(hlbDirectory), quiet: true },
      ...cleaning,
    ]);
  },
  result: (_p, _seen, _plan, [done]) => {
    const said = done !== undefined && 'stderr' in done ? `${done.stdout}\n${done.stderr}` : '';
    return { member_left: /using etcd pod spec to get data directory|manually remove this etcd member/.test(said) };
  },
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : ['nothing']),
  mayDisrupt: () => ['node'],
});
