import { z } from 'zod';
import { criSocket } from '../../kubeadm-config/documents.ts';
import { hlbDirectory } from '../../kubeadm-config/files.ts';
import { clusterCa } from '../../model/certificate.ts';
import { directory, file } from '../../../host/ask.ts';
import { removePath, run, runShell } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { unfinishedMark } from '../../../modules/contract/kubeadm-progress.ts';
import { plan } from '../../../modules/contract/plan.ts';
import {
  adminKubeconfig,
  bootstrapKubeconfig,
  kubeletConfig,
  kubeletKubeconfig,
  manifestsDirectory,
} from '../../../modules/contract/kubernetes.ts';
import { renderCache } from '../../kubeadm-config/host/kubeadm-render.ts';
import { flagOnHost, manifestQueryOf } from '../../control-plane/host/control-plane.ts';
import { fileText } from '../../../host/content.ts';
import { defineStep } from '../../model/step.ts';

/** kubeadm keeps the configuration of network plugins. */
const networks = directory('/etc/cni/net.d', { depth: 1 });
const manifests = directory(manifestsDirectory, { depth: 1 });
const traces = [kubeletKubeconfig, bootstrapKubeconfig, adminKubeconfig, clusterCa, kubeletConfig, unfinishedMark].map(
  (path) => file(path),
);

/** Leaves out hidden files, such as the .kubelet-keep of kubelet's package. */
const pathsIn = (folder: typeof manifests, seen: Seen): readonly string[] =>
  seen(folder).entries.flatMap(({ path }) => (path.startsWith('.') ? [] : `${folder.path}/${path}`));

/** Returns the files that a complete or interrupted init or join has left. */
function remains(seen: Seen): readonly string[] {
  return [...traces.filter((one) => seen(one).exists).map((one) => one.path), ...pathsIn(manifests, seen)];
}

const clean = `for f in ${manifestsDirectory}/* /var/lib/etcd/member; do [ ! -e "$f" ] || { echo "kubeadm has left $f" >&2; exit 1; }; done`;

/** kubeadm takes minutes if no API server answers. */
const reset = run(['kubeadm', 'reset', '--force', `--cri-socket=${criSocket}`], {
  detach: true,
  timeoutMs: 300_000,
  summary: 'kubeadm reset',
});

/** Also removes the balancer if it is a static pod. Programs that still run on the host then cannot reach the API. */
export default defineStep({
  name: 'kubeadm_reset',
  summary: 'Removes everything that kubeadm has created on a host, including all static pods',
  params: z.strictObject({}),
  farReaching: true,
  convergence: () => 'converges',
  observe: () => [...traces, manifests, networks, manifestQueryOf('etcd')],
  plan: (_p, seen) => {
    const left = remains(seen);
    const cleaning = pathsIn(networks, seen).map((path) => removePath(path));
    if (left.length === 0)
      return plan(cleaning, cleaning.length === 0 ? { why: 'the host has no files of kubeadm' } : {});
    const data = flagOnHost(fileText(seen(manifestQueryOf('etcd'))), 'data-dir');
    // kubeadm exits with 0 even if it failed, so a second command checks the result.
    return plan([
      reset,
      // kubeadm empties this directory before it stops kubelet, which may restart a removed member in between.
      ...(data ? [{ ...removePath(`${data}/member`), quiet: true }] : []),
      runShell(clean, { summary: 'check that no files of the cluster are left', quiet: true }),
      ...[hlbDirectory, renderCache].map((path) => ({ ...removePath(path), quiet: true })),
      ...cleaning,
    ]);
  },
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : ['nothing']),
});
