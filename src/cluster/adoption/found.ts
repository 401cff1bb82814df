import { isIP } from 'node:net';
import { z } from 'zod';
import { perObject } from '../../core/memo.ts';
import { flagsOfPod, kubeletConfigIn, podIn } from '../kubeadm-config/fields.ts';
import { kubesprayTrace } from '../membership/kubespray.ts';
import { validName } from '../membership/node-names.ts';
import { externalEtcd, type Flag } from '../model/settings/types.ts';

// What "hlb adopt" reads of a cluster that no inventory describes yet.

/** What a host reports about its installation of Kubernetes. */
export interface Installation {
  /** The name under which its kubelet acts. */
  readonly nodeName: string;
  /** The paths of `traces` that exist. */
  readonly traces: readonly string[];
  /** By file name. */
  readonly manifests: Readonly<Record<string, string>>;
  /** The endpoints in kubelet.conf and admin.conf, such as "api.example.org:6443"; empty without the file. */
  readonly endpoints: { readonly kubelet: string; readonly admin: string };
  /** Such as "v1.34.3"; empty without the program. */
  readonly versions: { readonly kubeadm: string; readonly kubelet: string };
  readonly kubeletFlags: readonly Flag[];
  readonly kubeletConfig: string;
  readonly addresses: readonly string[];
  /** The addresses that the host finds for the names of its endpoints. */
  readonly resolved: Readonly<Record<string, readonly string[]>>;
  readonly hostsFile: string;
  /** The servers in the configurations of haproxy and nginx on the host, each as "address:port". */
  readonly backends: readonly string[];
  /** Whether its endpoint is the service of haproxy's package, and hlb can take that over. */
  readonly hasPackagedBalancer: boolean;
  /** The addresses in the configuration of keepalived, and those of a running kube-vip. */
  readonly sharedAddresses: readonly string[];
  readonly cniFiles: readonly string[];
  /** The registries for which containerd has mirrors, CAs or credentials. */
  readonly registries: readonly string[];
  readonly swaps: boolean;
  /** Whether kubelet comes from a package. */
  readonly isPackaged: boolean;
}

/** Paths that tell how Kubernetes was installed. */
export const traces = {
  joined: '/etc/kubernetes/kubelet.conf',
  caKey: '/etc/kubernetes/pki/ca.key',
  balancerUnit: '/etc/systemd/system/haproxy-apiserver-lb.service',
  kubespray: kubesprayTrace,
  k3s: '/var/lib/rancher/k3s',
  RKE2: '/var/lib/rancher/rke2',
  k0s: '/var/lib/k0s',
  MicroK8s: '/var/snap/microk8s/current',
} as const;

export const has = (host: Installation, trace: keyof typeof traces): boolean => host.traces.includes(traces[trace]);

const Managed = z.object({
  manager: z.string().default(''),
  fieldsV1: z.object({ 'f:metadata': z.object({ 'f:labels': z.looseObject({}).optional() }).optional() }).optional(),
});

export const ApiNode = z.object({
  metadata: z.object({
    // It becomes a name for SSH and a part of paths.
    name: z.string().regex(validName),
    labels: z.record(z.string(), z.string()).default({}),
    managedFields: z.array(Managed).default([]),
  }),
  spec: z
    .object({
      taints: z.array(z.object({ key: z.string(), value: z.string().optional(), effect: z.string() })).default([]),
    })
    .prefault({}),
  status: z.object({
    addresses: z.array(z.object({ type: z.string(), address: z.string() })).default([]),
    conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]),
    nodeInfo: z.object({ kubeletVersion: z.string().default(''), containerRuntimeVersion: z.string().default('') }),
  }),
});
export type ApiNode = z.output<typeof ApiNode>;

/** The fields of the ClusterConfiguration that are needed before kubeadm can render anything. v1beta3 has them too. */
export const StoredCluster = z.object({
  kubernetesVersion: z.string(),
  clusterName: z.string().default('kubernetes'),
  controlPlaneEndpoint: z.string().default(''),
  certificatesDir: z.string().default('/etc/kubernetes/pki'),
  networking: z.object({ podSubnet: z.string().default(''), serviceSubnet: z.string().default('') }).prefault({}),
  etcd: z.object({ external: externalEtcd.optional() }).prefault({}),
});

export interface FoundNode {
  readonly name: string;
  readonly api: ApiNode;
  /** A member of kubeadm's etcd, or the host that the operator named. A Node that was registered again has lost its role. */
  readonly isVouchedFor?: boolean;
  /** Undefined if hlb could not log in. */
  readonly host: Installation | undefined;
}

export interface FoundCluster {
  /** In the order of the inventory: the control plane that the operator named comes first. */
  readonly nodes: readonly FoundNode[];
  readonly stored: z.output<typeof StoredCluster>;
  /** The endpoint of kube-proxy; empty without one. */
  readonly proxyEndpoint: string;
}

/** By the cluster's records: a kubelet cannot give its Node a role, but its host can have any file. */
export const isControlPlane = ({ api, isVouchedFor }: FoundNode): boolean =>
  isVouchedFor === true ||
  ['control-plane', 'master'].some((role) => `node-role.kubernetes.io/${role}` in api.metadata.labels);

export const hasApiServer = ({ manifests }: Installation): boolean => 'kube-apiserver.yaml' in manifests;

export type ReachedNode = FoundNode & { readonly host: Installation };
export const reachedOf = (nodes: readonly FoundNode[]): readonly ReachedNode[] =>
  nodes.flatMap(({ host, ...node }) => (host === undefined ? [] : [{ ...node, host }]));

/** The report follows the endpoint of every node through the manifests of every control plane, so they are parsed once. */
export const podsOn = perObject(
  ({ manifests }: Installation) => new Map(Object.entries(manifests).map(([file, text]) => [file, podIn(text)])),
);

export function flagOf(node: FoundNode | undefined, component: string, name: string): string | undefined {
  const pod = node?.host && isControlPlane(node) ? podsOn(node.host).get(`${component}.yaml`) : undefined;
  return pod && flagsOfPod(pod).findLast((flag) => flag.name === name)?.value;
}

/** A kubelet may write any text there, and the inventory would read it as a template. */
export const addressesOf = ({ status }: ApiNode, type: 'InternalIP' | 'ExternalIP'): readonly string[] =>
  status.addresses
    .filter((one) => one.type === type && isIP(one.address) !== 0 && !one.address.includes('%'))
    .map(({ address }) => address);

/** Returns the address at which the other nodes reach a node. */
export const addressOf = (node: FoundNode): string | undefined =>
  flagOf(node, 'kube-apiserver', 'advertise-address') ?? addressesOf(node.api, 'InternalIP')[0];

export const apiPortOf = ({ nodes }: FoundCluster): number =>
  Number(flagOf(nodes[0], 'kube-apiserver', 'secure-port') ?? 6443);

const Kubelet = z.object({ cgroupDriver: z.string().default('cgroupfs') });
export const kubeletOf = (host: Installation) => kubeletConfigIn(host.kubeletConfig, Kubelet) ?? Kubelet.parse({});
