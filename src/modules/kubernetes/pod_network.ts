import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { bool, json, list, required, text, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { nodesOf, nodesQuery } from '../lib/kube-nodes.ts';
import { complaintOf, kubeconfigParam, kubectlObject, kubectlQuery } from '../lib/kubectl.ts';
import { nodeNetwork } from '../lib/node-network.ts';
import { type Decision, decide, type RunningNetwork } from './pod_network/decide.ts';

const params = z.strictObject({
  plugin: required(text(), '"bridge", "none", or the URL or file of a manifest'),
  hosts: required(list(json()), 'Results of `node_network`'),
  cluster_exists: required(bool(), 'Whether there is a cluster; the task must then run on one of its control planes'),
  pod_subnet: withDefault(text(), '', 'Ranges of the pods of a new cluster; a running cluster keeps its own'),
  kube_proxy: withDefault(bool(), true, 'Whether a new cluster gets kube-proxy; a running cluster keeps what it has'),
  kubeconfig: kubeconfigParam,
});
type Params = z.output<typeof params>;

const asksCluster = (p: Params): boolean => p.cluster_exists && p.plugin === 'bridge';

function queries({ kubeconfig }: Params) {
  const get = (...words: readonly string[]) => kubectlQuery(kubeconfig, ['get', ...words]);
  return {
    nodes: nodesQuery(kubeconfig),
    daemons: get('daemonsets', '--all-namespaces', '--output=json'),
    config: get('configmap', 'kubeadm-config', '--namespace=kube-system', '--output=jsonpath={.data.*}'),
    // playbooks/roles/network/files/read-nodes.yaml
    binding: get('clusterrolebinding', 'hlb:pod-network', '--ignore-not-found', '--output=name'),
  };
}

const volume = z.object({ hostPath: z.object({ path: z.string() }).optional() });
const daemonList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), namespace: z.string() }),
      spec: z.object({ template: z.object({ spec: z.object({ volumes: z.array(volume).default([]) }) }) }),
    }),
  ),
});

function runningNetwork(p: Params, seen: Seen): Result<RunningNetwork, string> {
  const asked = queries(p);
  const failed = Object.values(asked).find((one) => seen(one).code !== 0);
  if (failed !== undefined) return err(complaintOf(seen(failed)));
  const nodes = nodesOf(seen(asked.nodes));
  if (!nodes.ok) return nodes;
  const daemons = kubectlObject(seen(asked.daemons), daemonList);
  if (!daemons.ok) return daemons;
  if (daemons.value === undefined) return err('it printed nothing');
  const { items } = daemons.value;
  const [config, binding] = [seen(asked.config).stdout, seen(asked.binding).stdout.trim()];
  if (!/^networking:/m.test(config)) return err('the ConfigMap kubeadm-config has no section "networking"');
  if (binding !== '' && !binding.endsWith('/hlb:pod-network'))
    return err('it printed something else than the name of the binding hlb:pod-network');
  return ok({
    nodes: nodes.value,
    podSubnet: /^\s*podSubnet: *["']?([^\s"']*)/m.exec(config)?.[1] ?? '',
    hasBridge: binding !== '',
    hasKubeProxy: items.some((one) => one.metadata.name === 'kube-proxy'),
    installers: items
      .filter((one) => one.spec.template.spec.volumes.some(({ hostPath }) => hostPath?.path.startsWith('/etc/cni')))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  });
}

function decisionOf(p: Params, seen: Seen): Decision {
  const hosts = z.array(nodeNetwork).safeParse(p.hosts).data;
  if (hosts === undefined)
    return { kind: 'refused', message: '"hosts" must be results of node_network', help: 'Register it on each host' };
  const running = asksCluster(p) ? runningNetwork(p, seen) : ok(undefined);
  if (!running.ok) {
    const message = `kubectl did not show the network of the cluster: ${running.error}`;
    return { kind: 'refused', message, help: 'See "hlb status"' };
  }
  return decide({ plugin: p.plugin, podSubnet: p.pod_subnet, kubeProxy: p.kube_proxy, hosts }, running.value);
}

/** Runs before the first change, so that no cluster is created whose pods could not reach each other. */
export default defineModule({
  name: 'pod_network',
  summary: 'Decides which pod network a cluster gets, and refuses one that cannot work on its nodes',
  examples: [
    'pod_network:\n  plugin: bridge\n  hosts: ["{{ node_network }}"]\n  cluster_exists: false\n  pod_subnet: 10.244.0.0/16',
  ],
  params,
  returns: z.object({
    install: z.string().meta({ description: '"bridge", "manifest" or "none"; "none" too if another plugin stays' }),
    pod_subnet: z.string().meta({ description: 'Ranges of the pods of the bridge; otherwise empty' }),
  }),
  convergence: () => 'reads',
  observe: (p) => (asksCluster(p) ? Object.values(queries(p)) : []),
  plan: (p, seen) => {
    const found = decisionOf(p, seen);
    if (found.kind === 'refused') return refuse(found.message, { help: found.help });
    if (found.kind !== 'other') return plan([], { why: 'deciding changes nothing' });
    const warning = `The cluster keeps its network plugin (${found.evidence}) and does not get "bridge". Set "network_plugin: none" to confirm this`;
    return plan([], { why: 'the cluster has another network plugin', warnings: [warning] });
  },
  result: (p, seen) => {
    const found = decisionOf(p, seen);
    if (found.kind === 'bridge') return { install: 'bridge', pod_subnet: found.podSubnet };
    return { install: found.kind === 'manifest' ? 'manifest' : 'none', pod_subnet: '' };
  },
});
