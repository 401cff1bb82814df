import { z } from 'zod';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { removePath, runShell } from '../../../modules/contract/change.ts';
import { progressQueries, unfinishedOf } from '../../../modules/contract/kubeadm-progress.ts';
import {
  adminKubeconfig,
  kubeletKubeconfig,
  manifestsDirectory,
  preflightFlag,
  standaloneDropIn,
} from '../../../modules/contract/kubernetes.ts';
import { filledText, int, list, path, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiServerReady, ignoredErrorsParam, markedScript, marking, skipFlag } from '../host/kubeadm-run.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  config: required(path(), 'Path on the host of the kubeadm configuration'),
  advertise_address: required(filledText(), 'Address of the node, at which hlb checks /readyz afterwards'),
  api_port: withDefault(int({ min: 1, max: 65535 }), 6443, 'Port of the API server'),
  skip_phases: withDefault(list(filledText()), [], 'Phases of kubeadm to leave out, such as "addon/kube-proxy"'),
  ignore_preflight_errors: ignoredErrorsParam,
});
type Params = z.output<typeof params>;

/** The files that `kubeadm init` writes, in its order. */
const admin = file(adminKubeconfig);
const kubelet = file(kubeletKubeconfig);
const apiServer = file(`${manifestsDirectory}/kube-apiserver.yaml`);
const etcd = file(`${manifestsDirectory}/etcd.yaml`);
const dropIn = file(standaloneDropIn);
/** The pods of an earlier attempt mount these as FileOrCreate, so the balancer's kubelet creates them empty, and kubeadm rejects that. */
const mounted = ['controller-manager', 'scheduler'].map((name) => file(`/etc/kubernetes/${name}.conf`));
const traces = [admin, kubelet, apiServer, etcd];

/** Runs kubeadm detached, so that it continues if the connection is lost and is not started twice. It completes an earlier attempt, since each phase of kubeadm keeps what exists. */
export default defineStep({
  name: 'kubeadm_init',
  summary: 'Makes a host the first control plane of a cluster',
  params,
  farReaching: true,
  convergence: () => 'converges',
  observe: (_, seen) => [...traces, ...mounted, dropIn, ...progressQueries(seen.maybe)],
  plan: (p, seen) => {
    const unfinished = unfinishedOf(seen.maybe);
    const found = traces.filter((one) => seen(one).exists).map((one) => one.path);
    if (unfinished === '' && found.length === traces.length)
      return plan([], { why: 'the host is a control plane already' });
    if (unfinished !== 'init' && found.length > 0) {
      return refuse(`The host has files of a cluster that it has not begun to create: ${found.join(', ')}`, {
        help: 'Look at "journalctl -u kubelet". To give that cluster up, run "hlb reset"',
      });
    }
    if (seen(dropIn).exists) {
      return refuse(
        `"${standaloneDropIn}" is still there: it overrides the kubelet's start, and kubeadm would wait for it in vain`,
        {
          help: 'Run "kubelet_standalone" with "state: down" first',
        },
      );
    }
    const removals = mounted.flatMap((one) => {
      const fact = seen(one);
      return fact.exists && fact.size === 0 ? [removePath(one.path)] : [];
    });
    // The checks of kubeadm would stop at the files and ports of its earlier attempt, which has passed them.
    return plan([
      ...marking('init', seen),
      ...removals,
      initialise(p, found.length > 0 ? ['preflight'] : []),
      apiServerReady(p.advertise_address, p.api_port),
    ]);
  },
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : []),
});

function initialise(p: Params, passed: readonly string[]): Change {
  const argv = ['kubeadm', 'init', '--config', p.config];
  const flags = [...skipFlag([...passed, ...p.skip_phases]), ...preflightFlag(p.ignore_preflight_errors)];
  return runShell(markedScript([...argv, ...flags]), {
    detach: true,
    timeoutMs: 600_000,
    summary: `kubeadm init --config ${p.config}`,
  });
}
