import { isDeepStrictEqual } from 'node:util';
import { sameAddress } from '../../core/address.ts';
import { bytesOf } from '../../core/bytes.ts';
import { isJsonObject, type JsonObject } from '../../core/value.ts';
import { asTemplate } from '../model/settings/inventory-data.ts';
import { documentIn, documentOf, type Entry, Mapping } from '../kubeadm-config/fields.ts';
import { mayHaveSecret } from '../kubeadm-config/secrets.ts';
import { recordPrefix } from '../model/labels-and-taints.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import { parseSettings } from '../model/settings/parse.ts';
import { settingConflicts } from '../rules/settings/conflicts.ts';
import type { SettingProblem } from '../model/settings/problem.ts';
import { ClusterSettings, HostSettings, settings } from '../model/settings/all.ts';
import { clusterGroups, clusterModel, type DescribedHost, nodeModel } from '../model/settings/topology.ts';
import { endpointSettings, kubeVipFile } from './endpoint.ts';
import {
  addressesOf,
  addressOf,
  apiPortOf,
  flagOf,
  type FoundCluster,
  type FoundNode,
  isControlPlane,
  kubeletOf,
  reachedOf,
} from './found.ts';

/** Kubernetes, kubeadm and cloud providers set these: https://kubernetes.io/docs/reference/labels-annotations-taints/ */
const ofKubernetes =
  /^((beta\.)?kubernetes\.io\/|node\.kubernetes\.io\/(exclude-from-external-load-balancers|windows-build)$|node-role\.kubernetes\.io\/control-plane$)/;
/** Controllers add and remove these as the state of a node changes. */
const passing =
  /^(node\.(cloudprovider\.)?kubernetes\.io\/|node\.cilium\.io\/|karpenter\.sh\/|(ToBeDeletedBy|DeletionCandidateOf)ClusterAutoscaler$)/;

const isKubeadms = (node: FoundNode, taint: { readonly key: string; readonly effect: string }): boolean =>
  isControlPlane(node) && taint.key === 'node-role.kubernetes.io/control-plane' && taint.effect === 'NoSchedule';

export const hasPodsOnControlPlanes = (nodes: readonly FoundNode[]): boolean =>
  nodes.some((node) => isControlPlane(node) && !node.api.spec.taints.some((taint) => isKubeadms(node, taint)));

/**
 * Returns the labels and taints that an operator has given a Node. A label that a controller manages, such as that of a
 * GPU operator, stays with that controller. kubelet manages those of its flag and those of storage drivers alike.
 */
export function labelsAndTaints(node: FoundNode, podsOnControlPlanes: boolean): JsonObject {
  const { metadata, spec } = node.api;
  const ofFlag = (node.host?.kubeletFlags ?? [])
    .filter(({ name }) => name === 'node-labels')
    .flatMap(({ value }) => value.split(',').map((pair) => pair.replace(/=.*/, '')));
  const isOfController = (key: string): boolean =>
    metadata.managedFields.some(
      ({ manager, fieldsV1 }) =>
        !/^(kubectl|hlb|OpenAPI-Generator|Terraform)/.test(manager) &&
        `f:${key}` in (fieldsV1?.['f:metadata']?.['f:labels'] ?? {}),
    );
  const labels = Object.entries(metadata.labels).filter(
    ([key]) =>
      !ofKubernetes.test(key) && !key.startsWith(recordPrefix) && (ofFlag.includes(key) || !isOfController(key)),
  );
  const taints = spec.taints
    .filter((taint) => !passing.test(taint.key) && (podsOnControlPlanes || !isKubeadms(node, taint)))
    .map(({ key, value, effect }) => ({ key, ...(value ? { value } : {}), effect }));
  return { node_labels: Object.fromEntries(labels), node_taints: taints };
}

export interface ProjectFile {
  /** From the folder of the inventory. */
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly isSecret: boolean;
}

interface DraftHost {
  readonly name: string;
  readonly isControlPlane: boolean;
  readonly entries: readonly Entry[];
}

/** The project that "hlb adopt" is about to write. Settings are lists of paths and values, so that steps can add to them. */
export interface Draft {
  readonly entries: readonly Entry[];
  readonly hosts: readonly DraftHost[];
  readonly files: readonly ProjectFile[];
}

/** Adds entries, each of which replaces an earlier one with its path. */
export const withEntries = (entries: readonly Entry[], more: readonly Entry[]): readonly Entry[] => [
  ...new Map([...entries, ...more].map((entry) => [JSON.stringify(entry[0]), entry])).values(),
];

export function valuesOf(entries: readonly Entry[]): JsonObject {
  const document = documentOf(entries);
  return isJsonObject(document) ? document : {};
}

export interface Models {
  readonly cluster: ClusterModel;
  readonly nodes: ReadonlyMap<string, NodeModel>;
  /** What `hlb check` would reject in the settings of the cluster. */
  readonly problems: readonly SettingProblem[];
}

/** Returns `hlb_cluster` and each `hlb_node` as they will be read from the project. */
export function modelsOf(draft: Draft): Models {
  const hosts = draft.hosts.map(
    (host): DescribedHost => ({
      name: host.name,
      groups: [host.isControlPlane ? clusterGroups.controlPlane : clusterGroups.workers],
      ansibleHost: undefined,
      settings: parseSettings(HostSettings, valuesOf(host.entries)).value,
      places: {},
    }),
  );
  const parsed = parseSettings(ClusterSettings, valuesOf(draft.entries));
  const cluster = clusterModel({
    settings: parsed.value,
    places: {},
    inventoryFile: '/inventory.yml',
    controlPlanes: hosts.filter(({ groups }) => groups.includes(clusterGroups.controlPlane)),
    workers: hosts.filter(({ groups }) => groups.includes(clusterGroups.workers)),
    balancers: [],
  });
  return {
    cluster,
    nodes: new Map(hosts.map((host) => [host.name, nodeModel(cluster, host)])),
    problems: [...parsed.problems, ...settingConflicts(cluster)],
  };
}

/** The default version stays the same while the cluster moves on, and the placement is the first thing that one looks for. */
const alwaysStated = ['kubernetes_version', 'lb_placement'];

const withoutDefaults = (values: JsonObject): readonly Entry[] =>
  Object.entries(values)
    .filter(
      ([name, value]) =>
        alwaysStated.includes(name) || !isDeepStrictEqual(settings.get(name)?.schema.safeParse(undefined).data, value),
    )
    .map(([name, value]) => [[name], value]);

/** Returns the manifests of kube-vip as templates: one file, or one for each control plane if they differ. */
function kubeVipFiles({ nodes }: FoundCluster): ReadonlyMap<string, ProjectFile> {
  const texts = reachedOf(nodes.filter(isControlPlane)).map(({ name, host }) => ({
    name,
    text: host.manifests[kubeVipFile] ?? '',
  }));
  const areEqual = new Set(texts.map(({ text }) => text)).size === 1;
  return new Map(
    texts.map(({ name, text }) => [
      name,
      {
        path: areEqual ? kubeVipFile : `kube-vip/${name}.yaml`,
        bytes: bytesOf(asTemplate(text)),
        isSecret: mayHaveSecret(documentIn(text, Mapping) ?? { value: text }),
      },
    ]),
  );
}

function addressSettings(node: FoundNode): JsonObject {
  const address = addressOf(node);
  if (address === undefined) return {};
  const own = addressesOf(node.api, 'InternalIP');
  // A kubelet without --node-ip takes the address of the default route, which need not be that of its API server.
  const isOther = own.length > 0 && !own.some((one) => sameAddress(one, address));
  return { node_address: address, ...(isOther ? { node_ips: own.join(',') } : {}) };
}

/** Returns the settings without which kubeadm would render another cluster. What runs wins over what the cluster stores. */
export function firstDraft(found: FoundCluster): Draft {
  const { nodes, stored } = found;
  const [first] = nodes;
  const hosts = reachedOf(nodes).map(({ host }) => host);
  const endpoint = endpointSettings(found);
  const manifests = endpoint['lb_placement'] === 'kube_vip' ? kubeVipFiles(found) : new Map<string, ProjectFile>();
  const podsOnControlPlanes = hasPodsOnControlPlanes(nodes);
  const subnets = {
    pod_subnet: flagOf(first, 'kube-controller-manager', 'cluster-cidr') ?? stored.networking.podSubnet,
    service_subnet: flagOf(first, 'kube-apiserver', 'service-cluster-ip-range') ?? stored.networking.serviceSubnet,
  };
  const entries = withoutDefaults({
    kubernetes_version: stored.kubernetesVersion,
    ...endpoint,
    api_port: apiPortOf(found),
    ...subnets,
    network_plugin: hosts[0]?.cniFiles.includes('10-hlb-bridge.conflist') === true ? 'bridge' : 'none',
    cgroup_driver: hosts[0] === undefined ? 'systemd' : kubeletOf(hosts[0]).cgroupDriver,
    kubernetes_packages: hosts.every(({ isPackaged }) => isPackaged),
    pods_on_control_planes: podsOnControlPlanes,
  });
  const { external } = stored.etcd;
  const draft: Draft = {
    entries: [
      ...entries,
      ...(external === undefined ? [] : [[['kubeadm_config', 'etcd', 'external'], external] as const]),
    ],
    hosts: nodes.map((node) => ({
      name: node.name,
      isControlPlane: isControlPlane(node),
      entries: [
        ...withoutDefaults({
          ...addressSettings(node),
          ...labelsAndTaints(node, podsOnControlPlanes),
          kube_vip_manifest: manifests.get(node.name)?.path ?? '',
        }),
        // hlb turns swap off unless the inventory says this.
        ...(node.host?.swaps === true ? [[['kubelet_config', 'failSwapOn'], false] as const] : []),
      ],
    })),
    files: [...new Map([...manifests.values()].map((file) => [file.path, file])).values()],
  };
  // The defaults of the subnets depend on the addresses of the control planes.
  const isSubnet = ([[name = '']]: Entry): boolean => name in subnets;
  const { cluster } = modelsOf({ ...draft, entries: draft.entries.filter((one) => !isSubnet(one)) });
  const defaults: JsonObject = { pod_subnet: cluster.pod_subnet, service_subnet: cluster.service_subnet };
  return { ...draft, entries: draft.entries.filter((one) => !isSubnet(one) || defaults[one[0][0] ?? ''] !== one[1]) };
}
