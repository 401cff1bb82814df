import { z } from 'zod';
import { type EndpointKey, endpointConfigMaps, withEndpoint } from '../endpoint/configmaps.ts';
import { ConfigMaps, copiesOf, Workloads } from '../endpoint/copies.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { configuredEndpoint } from '../../model/settings/topology.ts';
import { endpointText } from '../../../core/address.ts';
import { err, ok, type Result } from '../../../core/result.ts';
import { someOf } from '../../../core/some-of.ts';
import type { Change } from '../../../host/change.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { nodesOf } from '../../objects/kube-nodes.ts';
import { kubeProxyQueries, kubeProxyRestarted, readyProxyNodes } from '../../objects/kube-proxy.ts';
import { applyConfigMap, kubectlList, kubectlObject, kubectlQuery } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['compared', 'applied', 'unused']),
    "`compared` checks that the move reaches every Node. `applied` changes kubeadm's ConfigMaps and restarts kube-proxy. `unused` fails if another object still names a `former` endpoint",
  ),
  nodes: withDefault(list(filledText()), [], 'With `compared`: the names of the Nodes that move'),
  former: withDefault(list(filledText()), [], 'The endpoints that the nodes leave'),
  cluster: clusterParam(
    ClusterModel.pick({
      api_port: true,
      control_plane_endpoint: true,
      endpoint: true,
      lb_placement: true,
      return_seconds: true,
      skipped_nodes: true,
    }),
  ),
  node: nodeParam(z.object({ node_address: z.string() })),
});
type Params = z.output<typeof params>;

/** Asks the API server of this control plane, because the old endpoint may be what has failed. */
const get = ({ cluster, node }: Params, ...words: readonly string[]): CommandQuery =>
  kubectlQuery(adminKubeconfig, [
    `--server=https://${endpointText(node.node_address, cluster.api_port)}`,
    'get',
    ...words,
    '--output=json',
  ]);

const keyQuery = (p: Params, { name, namespace }: EndpointKey) =>
  get(p, 'configmap', name, `--namespace=${namespace}`, '--ignore-not-found');
const everywhere = (p: Params, kind: string, ...more: readonly string[]) => get(p, kind, '--all-namespaces', ...more);
const workloadQueries = (p: Params) =>
  ['DaemonSet', 'Deployment'].map((kind) => [kind, everywhere(p, `${kind.toLowerCase()}s`)] as const);
const mapQueries = (p: Params) => [
  get(p, 'configmaps', '--namespace=kube-system'),
  everywhere(p, 'configmaps', '--field-selector=metadata.name=kubernetes-services-endpoint'),
];

function queries(p: Params): readonly CommandQuery[] {
  const keys = endpointConfigMaps.map((place) => keyQuery(p, place));
  if (p.state === 'applied') return [...keys, ...kubeProxyQueries];
  if (p.state === 'compared') return [...keys, get(p, 'nodes'), everywhere(p, 'services')];
  return [...workloadQueries(p).map(([, query]) => query), ...mapQueries(p)];
}

const unanswered = (what: string, why: string): Plan =>
  refuse(`kubectl did not show ${what}: ${why}`, { help: 'See "hlb status"' });

const ConfigMap = z.object({ data: z.record(z.string(), z.string()).default({}) });

/** Returns the change of each ConfigMap that is outdated, by its name. A cluster may have no kube-proxy. */
function changesOf(p: Params, seen: Seen): Result<ReadonlyMap<string, Change>, Plan> {
  const wanted = { endpoint: p.cluster.endpoint, isConfigured: configuredEndpoint(p.cluster) !== undefined };
  const changes = new Map<string, Change>();
  for (const place of endpointConfigMaps) {
    const { name, namespace, key } = place;
    const read = kubectlObject(seen(keyQuery(p, place)), ConfigMap);
    if (!read.ok) return err(unanswered(`the ConfigMap ${name}`, read.error));
    const text = read.value === undefined ? undefined : withEndpoint(place, read.value.data[key] ?? '', wanted);
    if (text === null)
      return err(refuse(`Expected the YAML of kubeadm in the key ${key} of the ConfigMap ${namespace}/${name}`));
    if (text === undefined) continue;
    const summary = `set the endpoint in the ConfigMap ${name}`;
    changes.set(name, applyConfigMap({ name, namespace }, { [key]: text }, { summary }));
  }
  return ok(changes);
}

const Services = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), namespace: z.string() }),
      spec: z.object({ type: z.string().default('ClusterIP') }),
    }),
  ),
});

function comparing(p: Params, seen: Seen): Plan {
  const changes = changesOf(p, seen);
  if (!changes.ok) return changes.error;
  const [nodes, services] = [nodesOf(seen(get(p, 'nodes'))), kubectlList(seen(everywhere(p, 'services')), Services)];
  if (!nodes.ok) return unanswered('the Nodes', nodes.error);
  if (!services.ok) return unanswered('the Services', services.error);
  const known = new Set([...p.nodes, ...p.cluster.skipped_nodes]);
  const others = nodes.value.map(({ name }) => name).filter((name) => !known.has(name));
  if (others.length === 0 || (p.former.length === 0 && changes.value.size === 0))
    return plan([], { why: 'comparing changes nothing' });
  return refuse(`The move would leave out the Nodes ${someOf(others)}, whose kube-proxy gets the new endpoint too`, {
    help: 'Add their hosts to the inventory, and run without --limit. If a machine is permanently gone, delete its Node',
  });
}

function applying(p: Params, seen: Seen): Plan {
  const changes = changesOf(p, seen);
  if (!changes.ok) return changes.error;
  if (changes.value.size === 0) return plan([], { why: 'the cluster stores this endpoint' });
  const nodes = readyProxyNodes(seen);
  if (!nodes.ok) return refuse(nodes.error);
  // kube-proxy reads its kubeconfig only when it starts.
  const restart = kubeProxyRestarted(nodes.value, p.cluster.return_seconds);
  return plan(
    endpointConfigMaps.flatMap(({ name }) =>
      [changes.value.get(name) ?? [], name === 'kube-proxy' ? restart : []].flat(),
    ),
  );
}

function checkingCopies(p: Params, seen: Seen): Plan {
  const workloads: [string, z.output<typeof Workloads>][] = [];
  const configMaps: z.output<typeof ConfigMaps>['items'] = [];
  for (const [kind, query] of workloadQueries(p)) {
    const read = kubectlList(seen(query), Workloads);
    if (!read.ok) return unanswered(`the ${kind}s`, read.error);
    workloads.push([kind, read.value]);
  }
  for (const query of mapQueries(p)) {
    const read = kubectlList(seen(query), ConfigMaps);
    if (!read.ok) return unanswered('the ConfigMaps', read.error);
    configMaps.push(...read.value.items);
  }
  const copies = copiesOf(p.former, { workloads, configMaps });
  if (copies.length === 0) return plan([], { why: 'no object names a former endpoint' });
  return refuse(
    `The nodes use ${p.cluster.endpoint}, and these still name ${p.former.join(' or ')}: ${someOf(copies)}`,
    {
      help: 'Give them the new endpoint with the tool that installed them, such as helm, then run "hlb play move-endpoint.yml" again. With "-e keep_old_endpoint=true", it ends the move and leaves the old endpoint open',
    },
  );
}

/** Runs on one control plane. `node_endpoint` does the same for the files of each node. */
export default defineStep({
  name: 'cluster_endpoint',
  summary:
    "Gives kubeadm's ConfigMaps and kube-proxy the endpoint of the inventory, and finds other copies of the old one",
  params,
  returns: z.object({
    load_balancers: z
      .array(z.string())
      .meta({ description: 'With `compared`: the Services of the type LoadBalancer, which kube-vip may announce' }),
  }),
  convergence: (p) => (p.state === 'applied' ? 'converges' : 'reads'),
  observe: (p) => queries(p),
  plan: (p, seen) => ({ compared: comparing, applied: applying, unused: checkingCopies })[p.state](p, seen),
  result: (p, seen) => {
    const services = p.state === 'compared' ? kubectlList(seen(everywhere(p, 'services')), Services) : undefined;
    const announced = (services?.ok === true ? services.value.items : []).filter(
      ({ spec }) => spec.type === 'LoadBalancer',
    );
    return { load_balancers: announced.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`) };
  },
});
