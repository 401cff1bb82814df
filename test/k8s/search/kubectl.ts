import { quoteAll } from '../../../src/host/quote.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { controlPlane } from './fault.ts';

// The search reaches the API in a way that no fault affects: with its own copy of super-admin.conf, which needs no role
// binding, and without the balancer.

const kubeconfig = '/.search/super-admin.conf';

export const copyKubeconfig = (cluster: Cluster): Promise<string> =>
  cluster.ok(controlPlane, `install -D -m 600 /etc/kubernetes/super-admin.conf ${kubeconfig}`);

/** Runs kubectl with an object as its input, expects that it succeeds, and returns its output. */
export async function superKubectl(cluster: Cluster, words: readonly string[], input?: object): Promise<string> {
  const access = [
    `--kubeconfig=${kubeconfig}`,
    `--server=https://${cluster.address(controlPlane)}:6443`,
    '--cache-dir=/.search/cache',
  ];
  const script = quoteAll(['timeout', '20', 'kubectl', ...access, ...words]);
  const { code, stdout, stderr } = await cluster.lab.sh(controlPlane, script, { input: JSON.stringify(input ?? {}) });
  if (code !== 0) throw new Error(`kubectl ${words.slice(0, 2).join(' ')} ended with ${code}: ${stderr.trim()}`);
  return stdout;
}
