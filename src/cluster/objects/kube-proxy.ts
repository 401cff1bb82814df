import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import type { Change } from '../../host/change.ts';
import { quote } from '../../host/quote.ts';
import { runShell } from '../../modules/contract/change.ts';
import type { Seen } from '../../modules/contract/define.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';
import { nodesOf, nodesQuery } from './kube-nodes.ts';
import { kubectlList, kubectlQuery } from './kubectl.ts';
import { inSystem, kubectl, report } from './system-namespace.ts';

/**
 * Replaces the pods of kube-proxy on some nodes, and waits until the new ones have run for five seconds. The DaemonSet's own
 * rollout would not do: without a readiness probe, it takes a pod that fails after a second for a good one, and it stops
 * at a node that is switched off.
 */
function replaced(nodes: readonly string[], seconds: number): Change {
  const row =
    '{.spec.nodeName} {.metadata.name} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}';
  const script = `rows() { ${kubectl} get pods -l k8s-app=kube-proxy ${quote(`--output=jsonpath={range .items[*]}${row}{"\\n"}{end}`)} | grep -E ${quote(`^(${nodes.join('|')}) `)}; }
old=$(rows | cut -d ' ' -f 2)
[ -z "$old" ] || ${kubectl} delete pod --ignore-not-found --timeout=${seconds}s $old >/dev/null || exit
end=$(($(date +%s) + ${seconds})) good=0
while [ $good -lt 5 ]; do
now=$(rows)
if printf '%s\\n' "$now" | grep -qE ' [1-9][0-9]* [a-z]+$' || [ $(date +%s) -ge $end ]; then
echo ${quote(`kube-proxy did not become ready on ${nodes.join(', ')}.`)} >&2
${report('k8s-app=kube-proxy')}
exit 1
fi
if [ $(printf '%s\\n' "$now" | grep -c ' true$') -ge ${nodes.length} ]; then good=$((good + 1)); else good=0; fi
sleep 1
done`;
  return runShell(script, { summary: `restart kube-proxy on ${nodes.join(', ')}`, touches: ['kubernetes'] });
}

const proxyPods = kubectlQuery(adminKubeconfig, [...inSystem, 'get', 'pods', '-l', 'k8s-app=kube-proxy', '-o', 'json']);
const allNodes = nodesQuery(adminKubeconfig);
export const kubeProxyQueries = [proxyPods, allNodes];

const ProxyPods = z.object({
  items: z.array(
    z.object({
      spec: z.object({ nodeName: z.string().optional() }),
      status: z.object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]) }),
    }),
  ),
});

/**
 * The pod of a node that is switched off is not ready, and reads the ConfigMap when the node is back. That of a deleted Node
 * stays ready until it is collected: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-garbage-collection
 */
export function readyProxyNodes(seen: Seen): Result<readonly string[], string> {
  const [pods, nodes] = [kubectlList(seen(proxyPods), ProxyPods), nodesOf(seen(allNodes))];
  if (!pods.ok) return err(`kubectl did not list the pods of kube-proxy: ${pods.error}`);
  if (!nodes.ok) return err(`kubectl did not list the Nodes: ${nodes.error}`);
  const ready = pods.value.items
    .filter(({ status }) => status.conditions.some(({ type, status: is }) => type === 'Ready' && is === 'True'))
    .flatMap(({ spec }) => spec.nodeName ?? []);
  return ok(nodes.value.flatMap(({ name }) => (ready.includes(name) ? name : [])).toSorted());
}

/**
 * Restarts kube-proxy on one node first, then on a tenth at a time. Services keep working on a node whose kube-proxy is
 * away, since its rules stay in the kernel. Those rules still lead to a pod that ends meanwhile, so nothing may replace or
 * evict pods before the restart has finished.
 */
export function kubeProxyRestarted(nodes: readonly string[], seconds: number): readonly Change[] {
  const size = Math.ceil(nodes.length / 10);
  const batches = nodes.flatMap((node, at) =>
    at === 0 ? [[node]] : (at - 1) % size === 0 ? [nodes.slice(at, at + size)] : [],
  );
  return batches.map((some) => replaced(some, seconds));
}
