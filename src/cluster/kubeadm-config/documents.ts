import { hostOfEndpoint } from '../../core/address.ts';
import { wantedTaints } from '../model/labels-and-taints.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Flag } from '../model/settings/types.ts';
import { addedVolumes, sectionOf, type ShippedFile } from './files.ts';
import type { Component } from '../model/components.ts';
import { gracefulShutdownFlags } from './graceful-shutdown.ts';
import { withNodeRestriction, withoutProfiling } from './hardening.ts';
import { encryptionFlag } from './keys-path.ts';

// kubeadm's configuration, as objects. Creating, joining, changing and upgrading a cluster all start from these.
// https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/

export const kubeadmApi = 'kubeadm.k8s.io/v1beta4';
export const criSocket = 'unix:///run/containerd/containerd.sock';
/** Distinguishes the bootstrap tokens of hlb from the operator's. */
export const tokenDescription = 'Created by hlb for one run';

/** What the configuration depends on besides the inventory. */
export interface Situation {
  readonly version: string;
  /** Only a playbook that moves the endpoint changes that of a running cluster. Undefined if the cluster has none. */
  readonly endpoint: string | undefined;
  readonly files: readonly ShippedFile[];
  /** Whether the control plane has `encryption_file`. An API server does not start without the file that it names. */
  readonly hasEncryptionFile: boolean;
  /** Whether the API server goes without hlb's `--profiling=false`. */
  readonly keepsProfiling?: boolean;
  /** The flags that the API server has now. Undefined for a new one. */
  readonly apiServerFlags?: readonly Flag[] | undefined;
  /** Replaces /etc/kubernetes/pki. */
  readonly certificatesDir?: string;
  /** The values that only a running member of etcd knows. Without `imageTag`, kubeadm chooses the version. */
  readonly etcd?: { readonly imageTag: string | undefined; readonly flags: readonly Flag[] };
}

/** Returns every name by which a node may reach an API server, now or through a balancer that is placed elsewhere later. */
export function apiServerNames(
  cluster: Pick<ClusterModel, 'endpoint' | 'kubeadm_config' | 'vip_address' | 'vip_name'>,
): readonly string[] {
  const host = hostOfEndpoint(cluster.endpoint);
  const given = cluster.kubeadm_config.apiServer?.certSANs ?? [];
  const names = ['127.0.0.1', '::1', 'localhost', host, cluster.vip_address, cluster.vip_name, ...given];
  return [...new Set(names)].filter((name) => name !== '');
}

/** Reports whether the cluster gets an add-on of kubeadm. */
export function hasAddOn(
  cluster: Pick<ClusterModel, 'kube_proxy' | 'kubeadm_config' | 'kubeadm_skip_phases'>,
  addOn: 'kube-proxy' | 'coredns',
): boolean {
  const isSkipped = cluster.kubeadm_skip_phases.some((phase) => ['addon', `addon/${addOn}`].includes(phase));
  return !isSkipped && (addOn === 'kube-proxy' ? cluster.kube_proxy : cluster.kubeadm_config.dns?.disabled !== true);
}

export const addOnsOf = (cluster: Parameters<typeof hasAddOn>[0]) =>
  (['kube-proxy', 'coredns'] as const).filter((one) => hasAddOn(cluster, one));

function withAdditions(cluster: ClusterModel, component: Component, { files }: Situation, more?: readonly string[]) {
  const given = sectionOf(cluster, component);
  return {
    ...given,
    extraArgs: withoutProfiling(given.extraArgs ?? []),
    extraEnvs: undefined,
    extraVolumes: [...(given.extraVolumes ?? []), ...addedVolumes(cluster, component, files, more)],
  };
}

function apiServer(cluster: ClusterModel, situation: Situation): object {
  const given = withNodeRestriction(
    sectionOf(cluster, 'kube-apiserver').extraArgs ?? [],
    situation.apiServerFlags ?? [],
  );
  const isGiven = (flag: string): boolean => given.some(({ name }) => name === flag);
  const encrypts = situation.hasEncryptionFile && !isGiven(encryptionFlag);
  const ofEncryption = [
    { name: encryptionFlag, value: cluster.encryption_file },
    { name: 'encryption-provider-config-automatic-reload', value: 'true' },
  ].filter(({ name }) => encrypts && !isGiven(name));
  const keys = [...given, ...ofEncryption]
    .filter(({ name, value }) => name === encryptionFlag && value.startsWith('/'))
    .map(({ value }) => value);
  return {
    ...withAdditions(cluster, 'kube-apiserver', situation, keys),
    certSANs: apiServerNames(cluster),
    extraArgs: [
      ...(situation.keepsProfiling === true ? given : withoutProfiling(given)),
      ...gracefulShutdownFlags(cluster),
      ...ofEncryption,
    ],
  };
}

/** Every node and every join token can read this in a ConfigMap, so `patchesOf` has the `extraEnvs` instead. */
export function clusterConfiguration(cluster: ClusterModel, situation: Situation): object {
  const given = cluster.kubeadm_config;
  const { etcd } = situation;
  const extraArgs = [...(etcd?.flags ?? []), ...(given.etcd?.local?.extraArgs ?? [])];
  return {
    apiVersion: kubeadmApi,
    kind: 'ClusterConfiguration',
    ...given,
    certificatesDir: situation.certificatesDir,
    kubernetesVersion: situation.version,
    controlPlaneEndpoint: situation.endpoint,
    networking: { ...given.networking, podSubnet: cluster.pod_subnet, serviceSubnet: cluster.service_subnet },
    apiServer: apiServer(cluster, situation),
    controllerManager: withAdditions(cluster, 'kube-controller-manager', situation),
    scheduler: withAdditions(cluster, 'kube-scheduler', situation),
    etcd:
      cluster.external_etcd === null
        ? { ...given.etcd, local: { imageTag: etcd?.imageTag, ...given.etcd?.local, extraArgs, extraEnvs: undefined } }
        : given.etcd,
    dns: { ...given.dns, disabled: !hasAddOn(cluster, 'coredns') },
    proxy: { ...given.proxy, disabled: !hasAddOn(cluster, 'kube-proxy') },
  };
}

/** The fields of a ClusterConfiguration from which kubeadm renders a kubelet. A worker gets no others. */
const ofKubelet = [
  'apiVersion',
  'kind',
  'certificatesDir',
  'kubernetesVersion',
  'networking',
  'imageRepository',
  'featureGates',
];

/** Returns the `timeouts` of init and join: multiples of kubeadm's defaults, or undefined to keep those. */
export function kubeadmTimeouts(factor: number): Readonly<Record<string, string>> | undefined {
  const minutes = {
    controlPlaneComponentHealthCheck: 4,
    kubeletHealthCheck: 4,
    kubernetesAPICall: 1,
    etcdAPICall: 2,
    tlsBootstrap: 5,
  };
  if (factor === 1) return undefined;
  return Object.fromEntries(Object.entries(minutes).map(([name, usual]) => [name, `${usual * factor}m`]));
}

/** Returns the `nodeRegistration` of init and join. `nodeIps` is empty if kubelet chooses the address of the Node. */
export function nodeRegistration(cluster: ClusterModel, node: NodeModel, nodeIps: string) {
  return {
    name: node.node_name,
    criSocket,
    imagePullPolicy: 'IfNotPresent',
    kubeletExtraArgs: [...(nodeIps === '' ? [] : [{ name: 'node-ip', value: nodeIps }]), ...node.kubelet_flags],
    taints: wantedTaints(cluster, node).map(({ key, value = '', effect }) => ({ key, value, effect })),
  };
}

/**
 * Returns the text of a file for kubeadm's `--config`.
 *
 * `kubelet` chooses the KubeletConfiguration. kubeadm stores the `common` one in the cluster, and a patch adds the fields
 * of each node to it. It validates no patch, so a check needs that of the `node`.
 */
export function kubeadmInput(
  cluster: ClusterModel,
  node: NodeModel,
  situation: Situation,
  options: { readonly kubelet: 'common' | 'node'; readonly patches: string; readonly nodeIps?: string },
): string {
  // On a worker, the address is not used, but kubeadm would look for a default route without one.
  const advertiseAddress = node.is_control_plane ? node.node_address : cluster.control_planes[0]?.address;
  const fields = Object.entries(clusterConfiguration(cluster, situation));
  const documents = [
    {
      apiVersion: kubeadmApi,
      kind: 'InitConfiguration',
      // "kubeadm init" always creates a token, and hlb never uses that one.
      bootstrapTokens: [{ description: tokenDescription, ttl: '1s' }],
      localAPIEndpoint: { advertiseAddress, bindPort: cluster.api_port },
      nodeRegistration: nodeRegistration(cluster, node, options.nodeIps ?? ''),
      patches: { directory: options.patches },
      timeouts: kubeadmTimeouts(cluster.timeout_factor),
    },
    Object.fromEntries(fields.filter(([name]) => node.is_control_plane || ofKubelet.includes(name))),
    {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      cgroupDriver: cluster.cgroup_driver,
      failSwapOn: false,
      ...(options.kubelet === 'common' ? cluster.common_kubelet_config : node.kubelet_config),
    },
    { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', ...cluster.kube_proxy_config },
  ];
  return documents.map((document) => `${JSON.stringify(document, null, 2)}\n`).join('---\n');
}

/** Returns kubeadm's input for a certificate of the API server alone. It has no other setting, so none that is due applies. */
export function certificateInput(
  cluster: ClusterModel,
  node: NodeModel,
  of: { readonly version: string; readonly directory: string; readonly names: readonly string[] },
): string {
  const given = cluster.kubeadm_config;
  const documents = [
    {
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: node.node_address },
      nodeRegistration: { name: node.node_name, criSocket },
    },
    {
      kind: 'ClusterConfiguration',
      kubernetesVersion: of.version,
      certificatesDir: of.directory,
      certificateValidityPeriod: given['certificateValidityPeriod'],
      encryptionAlgorithm: given['encryptionAlgorithm'],
      networking: { ...given.networking, serviceSubnet: cluster.service_subnet },
      apiServer: { certSANs: of.names },
    },
  ];
  return documents.map((document) => `${JSON.stringify({ apiVersion: kubeadmApi, ...document })}\n`).join('---\n');
}

const settingOfKind: Readonly<Record<string, string>> = {
  ClusterConfiguration: 'kubeadm_config',
  KubeletConfiguration: 'kubelet_config',
  KubeProxyConfiguration: 'kube_proxy_config',
};

/**
 * Explains why kubeadm rejected the configuration, with the places in the inventory of the fields that it names.
 * `stderr` is that of `kubeadm config validate`; the forms are those of 1.33 and 1.34.
 */
export function rejection(stderr: string, places: Readonly<Record<string, string>>): string {
  const said = stderr
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^[IW]\d{4} |^To see the stack trace/.test(line))
    .join(' ')
    .replace(/^error: /, '');
  // kubeadm quotes the whole patched document, with the values of its variables.
  if (/(?:failed to|could not) (?:patch|apply patches|list patch files)/.test(said))
    return `kubeadm cannot apply a file of "kubeadm_patches": ${said.replace(/failed to decode \{.*\} into runtime\.Object: /, '')}`;
  const [, kind, cause] = /Kind:"(\w+)"\}: (.*)/.exec(said) ?? [];
  const setting = settingOfKind[kind ?? ''] ?? 'kubeadm_config';
  const placed = (field: string): string => {
    const path = `${setting}.${field.replace(/\[(\d+)\]/g, '.$1')}`.split('.');
    const known = path.map((_, index) => places[path.slice(0, path.length - index).join('.')]);
    const place = known.slice(0, -1).find((one) => one !== undefined);
    return `${path.join('.')}${place === undefined ? '' : ` (${place})`}`;
  };
  const unknown = [...said.matchAll(/unknown field "([^"]+)"/g)].map(([, field = '']) => placed(field));
  if (unknown.length > 0) return `kubeadm does not know the field ${unknown.join(', nor ')}`;
  const [, found, field, type] =
    /cannot unmarshal (.+?) into Go struct field \w*\.(\S+) of type (\S+)/.exec(said) ?? [];
  if (field !== undefined) return `kubeadm expected ${type} for ${placed(field)}, found ${found}`;
  if (cause !== undefined && kind !== 'InitConfiguration') return `kubeadm rejects ${setting}: ${cause}`;
  const invalid = /([\w.[\]]+): (?:Invalid|Required|Unsupported) value/.exec(said)?.[1];
  return `kubeadm rejects ${invalid === undefined ? 'the settings' : placed(invalid)}: ${said}`;
}
