import {
  ApiNode,
  type FoundCluster,
  type FoundNode,
  type Installation,
  StoredCluster,
  traces,
} from '../../../../src/cluster/adoption/found.ts';
import { components } from '../../../../src/cluster/model/components.ts';
import { recorded } from '../kubeadm-config/recorded.ts';

// Clusters as "hlb adopt" finds them, made of what kubeadm really wrote.

export const version = 'v1.33.4';
export type Edit = readonly [file: string, from: string | RegExp, to: string];

export function edited(file: string, text: string, edits: readonly Edit[]): string {
  return edits
    .filter(([name]) => name === file)
    .reduce((before, [, from, to]) => {
      const after = before.replace(from, to);
      if (after === before) throw new Error(`Expected ${from} in ${file}`);
      return after;
    }, text);
}

export const addressOfName = (name: string): string => `192.0.2.${name.startsWith('cp') ? 1 : 2}${name.at(-1)}`;

export const fileOf = (name: string, file: string, edits: readonly Edit[] = []): string =>
  edited(file, recorded(version, 'plain', file), edits)
    .replaceAll('192.0.2.11', addressOfName(name))
    .replaceAll('cp1', name);

export interface Shape extends Partial<Installation> {
  readonly edits?: readonly Edit[];
  readonly endpoint?: string;
  readonly api?: { readonly metadata?: object; readonly spec?: object; readonly status?: object };
}

/** A name that begins with "cp" is a control plane. */
export function nodeOf(
  name: string,
  { edits = [], endpoint = '192.0.2.11:6443', api, ...rest }: Shape = {},
): FoundNode {
  const isControlPlane = name.startsWith('cp');
  const role = 'node-role.kubernetes.io/control-plane';
  const own = (isControlPlane ? components : []).map((one) => [`${one}.yaml`, fileOf(name, `${one}.yaml`, edits)]);
  return {
    name,
    api: ApiNode.parse({
      metadata: { name, labels: isControlPlane ? { [role]: '' } : {}, ...api?.metadata },
      spec: { taints: isControlPlane ? [{ key: role, effect: 'NoSchedule' }] : [], ...api?.spec },
      status: {
        addresses: [{ type: 'InternalIP', address: addressOfName(name) }],
        conditions: [{ type: 'Ready', status: 'True' }],
        nodeInfo: { kubeletVersion: version, containerRuntimeVersion: 'containerd://1.7.24' },
        ...api?.status,
      },
    }),
    host: {
      nodeName: name,
      traces: [traces.joined, ...(isControlPlane ? [traces.caKey] : [])],
      endpoints: { kubelet: endpoint, admin: isControlPlane ? endpoint : '' },
      versions: { kubeadm: version, kubelet: version },
      kubeletFlags: [{ name: 'config', value: '/var/lib/kubelet/config.yaml' }],
      kubeletConfig: fileOf(name, 'config.yaml', edits),
      addresses: [addressOfName(name)],
      resolved: {},
      hostsFile: '',
      backends: [],
      hasPackagedBalancer: false,
      sharedAddresses: [],
      cniFiles: ['10-calico.conflist'],
      registries: [],
      swaps: false,
      isPackaged: true,
      ...rest,
      manifests: { ...Object.fromEntries(own), ...rest.manifests },
    },
  };
}

export const clusterOf = (nodes: readonly FoundNode[], stored: object = {}, proxyEndpoint = ''): FoundCluster => ({
  nodes,
  stored: StoredCluster.parse({ kubernetesVersion: version, ...stored }),
  proxyEndpoint,
});

/** Three control planes and a worker that all have one shape. */
export const threeAndOne = (shape: Shape, stored: object = { controlPlaneEndpoint: shape.endpoint }): FoundCluster =>
  clusterOf(
    ['cp1', 'cp2', 'cp3', 'w1'].map((name) => nodeOf(name, shape)),
    stored,
  );

export const kubeVip = (address: string): string =>
  JSON.stringify({
    spec: {
      containers: [
        { name: 'kube-vip', image: 'ghcr.io/kube-vip/kube-vip:v0.8.0', env: [{ name: 'address', value: address }] },
      ],
    },
  });
