/** A key of a ConfigMap. */
export interface ConfigMapKey {
  readonly name: string;
  readonly namespace: string;
  readonly key: string;
}

/** The places where kubeadm stores the endpoint of the cluster: for upgrades, for joins, and for kube-proxy. */
export const endpointConfigMaps: readonly ConfigMapKey[] = [
  { name: 'kubeadm-config', namespace: 'kube-system', key: 'ClusterConfiguration' },
  { name: 'cluster-info', namespace: 'kube-public', key: 'kubeconfig' },
  { name: 'kube-proxy', namespace: 'kube-system', key: 'kubeconfig.conf' },
];

/** Returns a manifest that sets the new endpoint in this key alone; undefined if the text needs no change. */
export function endpointManifest(
  { name, namespace, key }: ConfigMapKey,
  text: string,
  endpoint: string,
): string | undefined {
  // Other settings of kubeadm may name the loopback address too, such as the URL of etcd's metrics.
  const next = text.replaceAll(
    /^(\s*(?:controlPlaneEndpoint: ["']?|server: ["']?https:\/\/))127\.0\.0\.1:\d+/gm,
    `$1${endpoint}`,
  );
  if (next === text) return undefined;
  return JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { [key]: next } });
}
