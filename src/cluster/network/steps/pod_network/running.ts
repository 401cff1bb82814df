import { z } from 'zod';
import { err, ok, type Result } from '../../../../core/result.ts';
import type { CommandQuery } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { direct, get } from '../../../addons/host/kubectl.ts';
import { nodesOf, nodesQuery } from '../../../objects/kube-nodes.ts';
import { complaintOf, kubectlList } from '../../../objects/kubectl.ts';
import type { PluginSource } from '../../source.ts';
import type { RunningNetwork } from './decide.ts';

/** The questions to a running cluster about its network. */

const nodes = direct(nodesQuery(adminKubeconfig));
const daemons = get('daemonsets', '--all-namespaces', '--output=json');
const config = get('configmap', 'kubeadm-config', '--namespace=kube-system', '--output=jsonpath={.data.*}');
// playbooks/roles/network/files/read-nodes.yaml
const binding = get('clusterrolebinding', 'hlb:pod-network', '--ignore-not-found', '--output=name');
const deployments = get('deployments', '--all-namespaces', '--output=json');

export const clusterQueries = (source: PluginSource): readonly CommandQuery[] => [
  nodes,
  daemons,
  config,
  binding,
  ...(source.kind === 'manifest' ? [deployments] : []),
];

const volume = z.object({ hostPath: z.object({ path: z.string() }).optional() });
const workloadList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({
        name: z.string(),
        namespace: z.string(),
        annotations: z.record(z.string(), z.string()).default({}),
      }),
      spec: z.object({ template: z.object({ spec: z.object({ volumes: z.array(volume).default([]) }) }) }),
    }),
  ),
});

export interface RunningPlugin extends RunningNetwork {
  /** The DaemonSets, and for a manifest also the Deployments. `id` is NAMESPACE/NAME. */
  readonly workloads: readonly { readonly id: string; readonly release: string | undefined }[];
}

export function runningPlugin(source: PluginSource, seen: Seen): Result<RunningPlugin, string> {
  const failed = clusterQueries(source).find((one) => seen(one).code !== 0);
  if (failed !== undefined) return err(complaintOf(seen(failed)));
  const found = nodesOf(seen(nodes));
  if (!found.ok) return found;
  const sets = kubectlList(seen(daemons), workloadList);
  if (!sets.ok) return sets;
  const others = source.kind === 'manifest' ? kubectlList(seen(deployments), workloadList) : ok({ items: [] });
  if (!others.ok) return others;
  const [settings, bound] = [seen(config).stdout, seen(binding).stdout.trim()];
  if (!/^networking:/m.test(settings)) return err('the ConfigMap kubeadm-config has no section "networking"');
  if (bound !== '' && !bound.endsWith('/hlb:pod-network'))
    return err('it printed something else than the name of the binding hlb:pod-network');
  const idOf = ({ metadata }: (typeof sets.value.items)[number]): string => `${metadata.namespace}/${metadata.name}`;
  return ok({
    nodes: found.value,
    podSubnet: /^\s*podSubnet: *["']?([^\s"']*)/m.exec(settings)?.[1] ?? '',
    hasBridge: bound !== '',
    hasKubeProxy: sets.value.items.some((one) => one.metadata.name === 'kube-proxy'),
    installers: sets.value.items
      .filter((one) => one.spec.template.spec.volumes.some(({ hostPath }) => hostPath?.path.startsWith('/etc/cni')))
      .map(idOf),
    workloads: [...sets.value.items, ...others.value.items].map((one) => ({
      id: idOf(one),
      release: one.metadata.annotations['meta.helm.sh/release-name'],
    })),
  });
}
