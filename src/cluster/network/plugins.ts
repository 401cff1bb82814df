import { hostOfEndpoint } from '../../core/address.ts';
import { type Json, type JsonObject, valueAt } from '../../core/value.ts';

/** The network plugins that need only their name in `network_plugin`. */

/** What the values of a chart depend on. */
export interface ClusterNetwork {
  /** The range of pods of each family; empty if there is none. */
  readonly pods: { readonly ipv4: string; readonly ipv6: string };
  /** The families of the cluster, also if `pod_subnet` is empty. */
  readonly has: { readonly ipv4: boolean; readonly ipv6: boolean };
  /** The mode of kube-proxy; undefined without kube-proxy. */
  readonly proxyMode: string | undefined;
  readonly endpoint: string;
  readonly nodes: number;
}

/** A combination that cannot work, and the setting to look at. */
export interface Conflict {
  readonly setting: 'kube_proxy' | 'pod_subnet' | 'network_plugin_values';
  readonly message: string;
  readonly help: string;
}

export interface Plugin {
  readonly repository: string;
  readonly chart: string;
  /** The version that a cluster gets first. The values below were rendered with it. */
  readonly version: string;
  /** The oldest and the newest minor version of Kubernetes with which its makers test the series of `version`. */
  readonly testedWith?: readonly [oldest: number, newest: number];
  readonly namespace: string;
  /** Its file in /etc/cni/net.d. */
  readonly cniFile: string;
  /** The DaemonSet that runs on every node, as NAMESPACE/NAME. */
  readonly agent: string;
  /** Set if it supports only upgrades and downgrades to the neighbouring minor version. */
  readonly oneMinorAtATime?: true;
  /** Returns the chart with its CustomResourceDefinitions, if that version has one. */
  readonly crdChart?: (minor: number) => string | undefined;
  /** Lists the images that its operator starts, which no manifest names. */
  readonly images?: (version: string) => readonly string[];
  /** Returns the annotations by which it learns the addresses of a node. */
  readonly annotations?: (addresses: readonly string[]) => Readonly<Record<string, string>>;
  readonly values: (network: ClusterNetwork, given: JsonObject) => JsonObject;
  /** `values` include those of the operator. */
  readonly conflicts: (network: ClusterNetwork, values: JsonObject) => readonly (Conflict | false)[];
}

const families = ['ipv4', 'ipv6'] as const;
const portOf = (endpoint: string): string => endpoint.slice(endpoint.lastIndexOf(':') + 1);
const prefixOf = (range: string): number => Number(range.split('/')[1]);
const hasRange = ({ pods }: ClusterNetwork): boolean => pods.ipv4 + pods.ipv6 !== '';
const isOn = (value: Json | undefined): boolean => value === true || value === 'true';

/** https://docs.cilium.io/en/stable/helm-reference/ */
const cilium: Plugin = {
  repository: 'https://helm.cilium.io',
  chart: 'cilium',
  version: '1.20.0',
  // https://docs.cilium.io/en/stable/network/kubernetes/compatibility/
  testedWith: [33, 36],
  namespace: 'kube-system',
  cniFile: '05-cilium.conflist',
  agent: 'kube-system/cilium',
  // https://docs.cilium.io/en/stable/operations/upgrade/
  oneMinorAtATime: true,
  values: ({ pods, has, proxyMode, endpoint, nodes }, given) => {
    const isNative = given['routingMode'] === 'native';
    // Cilium's own pool is 10.0.0.0/8, which contains the Services and most nodes.
    const pool = {
      ...(pods.ipv4 && { clusterPoolIPv4PodCIDRList: [pods.ipv4] }),
      ...(pods.ipv6 && {
        clusterPoolIPv6PodCIDRList: [pods.ipv6],
        clusterPoolIPv6MaskSize: Math.min(prefixOf(pods.ipv6) + 16, 120),
      }),
    };
    return {
      ipam: valueAt(given, 'ipam', 'mode') === 'cluster-pool' ? { operator: pool } : { mode: 'kubernetes' },
      ipv4: { enabled: has.ipv4 },
      ipv6: { enabled: has.ipv6 },
      ...(!has.ipv4 && !isNative && { underlayProtocol: 'ipv6' }),
      ...(isNative && pods.ipv4 && { ipv4NativeRoutingCIDR: pods.ipv4 }),
      ...(isNative && pods.ipv6 && { ipv6NativeRoutingCIDR: pods.ipv6 }),
      kubeProxyReplacement: proxyMode === undefined,
      // Agent and operator use the network of their host, so they reach its balancer.
      k8sServiceHost: hostOfEndpoint(endpoint),
      k8sServicePort: portOf(endpoint),
      // Otherwise a changed value reaches the ConfigMap, and no running pod.
      rollOutCiliumPods: true,
      envoy: { rollOutPods: true },
      // Two operators cannot share a node.
      operator: { rollOutPods: true, ...(nodes === 1 && { replicas: 1 }) },
    };
  },
  conflicts: (network, values) => {
    const mode = valueAt(values, 'ipam', 'mode');
    const pools = ['clusterPoolIPv4PodCIDRList', 'clusterPoolIPv6PodCIDRList'];
    const hasPool = pools.some((name) => valueAt(values, 'ipam', 'operator', name) !== undefined);
    const addresses = [
      values['k8sServiceHost'],
      valueAt(values, 'k8sServiceHostRef', 'name'),
      valueAt(values, 'k8s', 'apiServerURLs'),
    ];
    return [
      network.proxyMode === undefined &&
        !isOn(values['kubeProxyReplacement']) && {
          setting: 'network_plugin_values',
          message: 'Without kube-proxy and with "kubeProxyReplacement" off, no Service would work',
          help: 'Leave "kubeProxyReplacement" out, or turn "kube_proxy" on',
        },
      network.proxyMode === undefined &&
        !addresses.some(Boolean) && {
          setting: 'network_plugin_values',
          message: 'Without kube-proxy, Cilium needs the address of the API, and "k8sServiceHost" is empty',
          help: 'Leave "k8sServiceHost" out; hlb fills it in',
        },
      !hasRange(network) &&
        (mode === 'kubernetes' || (mode === 'cluster-pool' && !hasPool)) && {
          setting: 'pod_subnet',
          message: 'Cilium needs a range for pods, and "pod_subnet" is empty',
          help: 'Set "pod_subnet", or give "network_plugin_values" another "ipam.mode" with its own pool',
        },
      ...families.map(
        (family): Conflict | false =>
          isOn(valueAt(values, family, 'enabled')) &&
          mode === 'kubernetes' &&
          hasRange(network) &&
          network.pods[family] === '' && {
            setting: 'network_plugin_values',
            message: `"${family}.enabled" is true, and "pod_subnet" has no range of that family`,
            help: `Leave "${family}.enabled" out; it follows from "pod_subnet"`,
          },
      ),
    ];
  },
};

const calicoImages =
  'apiserver cni csi goldmane kube-controllers node node-driver-registrar pod2daemon-flexvol typha whisker whisker-backend';

/** https://docs.tigera.io/calico/latest/reference/installation/api */
const calico: Plugin = {
  repository: 'https://docs.tigera.io/calico/charts',
  chart: 'tigera-operator',
  version: 'v3.32.1',
  // https://docs.tigera.io/calico/3.32/getting-started/kubernetes/requirements
  testedWith: [34, 36],
  namespace: 'tigera-operator',
  cniFile: '10-calico.conflist',
  agent: 'calico-system/calico-node',
  crdChart: (minor) => (minor >= 32 ? 'crd.projectcalico.org.v1' : undefined),
  images: (version) => calicoImages.split(' ').map((name) => `quay.io/calico/${name}:${version}`),
  values: ({ pods, has, proxyMode, endpoint }) => ({
    installation: {
      cni: { type: 'Calico' },
      calicoNetwork: {
        linuxDataplane: proxyMode === undefined ? 'BPF' : proxyMode === 'nftables' ? 'Nftables' : 'Iptables',
        // VXLAN passes the routers and clouds that drop the default, IP in IP, and also carries IPv6.
        bgp: 'Disabled',
        ipPools: [pods.ipv4, pods.ipv6]
          .filter(Boolean)
          .map((cidr) => ({ cidr, encapsulation: 'VXLAN', natOutgoing: 'Enabled' })),
        // By default Calico takes the first interface, whatever "node_address" is.
        ...(has.ipv4 && { nodeAddressAutodetectionV4: { kubernetes: 'NodeInternalIP' } }),
        ...(has.ipv6 && { nodeAddressAutodetectionV6: { kubernetes: 'NodeInternalIP' } }),
      },
    },
    ...(proxyMode === undefined && {
      kubernetesServiceEndpoint: { host: hostOfEndpoint(endpoint), port: portOf(endpoint) },
    }),
  }),
  conflicts: ({ proxyMode }, values) => {
    const network = valueAt(values, 'installation', 'calicoNetwork');
    const pools = valueAt(network, 'ipPools');
    const host = valueAt(values, 'kubernetesServiceEndpoint', 'host');
    return [
      // https://github.com/projectcalico/calico/issues/9141
      typeof host === 'string' &&
        /^(127\.|::1$|localhost$)/.test(host) && {
          setting: proxyMode === undefined ? 'kube_proxy' : 'network_plugin_values',
          message: `Calico would reach the API at ${host}, but calico-kube-controllers has a network of its own and finds no balancer there`,
          help: 'Keep kube-proxy, or use an endpoint that pods reach: "lb_placement" external or kube_vip',
        },
      proxyMode === undefined &&
        (valueAt(network, 'linuxDataplane') !== 'BPF' || !host) && {
          setting: 'network_plugin_values',
          message: 'Without kube-proxy, Calico needs "linuxDataplane: BPF" and "kubernetesServiceEndpoint"',
          help: 'Leave both out, since hlb fills them in, or turn "kube_proxy" on',
        },
      Array.isArray(pools) &&
        pools.length === 0 && {
          setting: 'pod_subnet',
          message: 'Calico needs a range for pods, and has none',
          help: 'Set "pod_subnet", or "installation.calicoNetwork.ipPools" in "network_plugin_values"',
        },
    ];
  },
};

/** https://github.com/flannel-io/flannel/tree/master/chart/kube-flannel */
const flannel: Plugin = {
  repository: 'https://flannel-io.github.io/flannel',
  chart: 'flannel',
  version: 'v0.28.9',
  namespace: 'kube-flannel',
  cniFile: '10-flannel.conflist',
  agent: 'kube-flannel/kube-flannel-ds',
  // By default flannel takes the interface of the default route, whatever "node_address" is.
  annotations: (addresses) =>
    Object.fromEntries(
      addresses.map((one) => [`flannel.alpha.coreos.com/node-public-ip${one.includes(':') ? 'v6' : ''}`, one]),
    ),
  values: ({ pods }) => ({ podCidr: pods.ipv4, podCidrv6: pods.ipv6 }),
  conflicts: (network, values) => [
    network.proxyMode === undefined && {
      setting: 'kube_proxy',
      message: 'flannel needs kube-proxy for Services, but "kube_proxy" or "kubeadm_skip_phases" leaves it out',
      help: 'Turn kube-proxy on, or use "network_plugin: cilium", which replaces it',
    },
    !hasRange(network) && {
      setting: 'pod_subnet',
      message: 'flannel needs a range for pods, and "pod_subnet" is empty',
      help: 'Set "pod_subnet", or leave it out for its default',
    },
    (values['podCidr'] !== network.pods.ipv4 || values['podCidrv6'] !== network.pods.ipv6) && {
      setting: 'network_plugin_values',
      message: 'flannel does not start if "podCidr" or "podCidrv6" differs from "pod_subnet"',
      help: 'Leave both out, and set "pod_subnet"',
    },
  ],
};

export const plugins: ReadonlyMap<string, Plugin> = new Map(Object.entries({ calico, cilium, flannel }));
