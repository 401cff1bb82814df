import { z } from 'zod';
import {
  bool,
  chartVersion,
  checksum,
  passingThrough,
  filledText,
  integer,
  ipRanges,
  proxyUrl,
  repositoryUrl,
  text,
  texts,
} from './types.ts';
import { nextRun, onBootstrap, setting } from './setting.ts';

const inUse = 'Running pods and services have addresses of the old range; another one needs a new cluster.';
const newProxy = 'The next installation of packages uses it, and configure.yml gives it to containerd.';

export const network = {
  ofCluster: {
    network_plugin: setting(filledText.default('bridge'), {
      description:
        'bridge: the standard CNI plugins and routes, for nodes on one network. cilium, calico or flannel: their charts. none: you install a plugin. Otherwise a manifest or a chart (.tgz) as a URL or a file beside the inventory, an oci:// chart, or a chart of "network_plugin_repository".',
      change:
        'bootstrap.yml gives it to a cluster that has no plugin. It never replaces a plugin. To change the plugin, uninstall the old one with its file in /etc/cni/net.d, run bootstrap.yml with "-e network_proof_image=", and restart all pods, which have no network until then. To uninstall the bridge, run "systemctl disable --now hlb-pod-network && hlb-pod-network remove" on every node, then "kubectl delete clusterrolebinding,clusterrole hlb:pod-network".',
      example: 'bridge',
    }),
    network_plugin_version: setting(chartVersion.default(''), {
      description:
        "The version of the plugin's chart. If empty, a cluster gets the version that hlb pins for cilium, calico or flannel, and then keeps it.",
      change: 'bootstrap.yml upgrades the plugin.',
    }),
    network_plugin_values: setting(passingThrough({}).default({}), {
      description: "Values of the plugin's chart. They override those that hlb fills in.",
      change: onBootstrap,
    }),
    network_plugin_repository: setting(repositoryUrl.default(''), {
      description:
        "The repository of the plugin's chart: a mirror for cilium, calico or flannel, or that of your own chart.",
      change: nextRun,
    }),
    accept_unenforced_policies: setting(bool.exactOptional(), {
      description:
        'Whether the API accepts a NetworkPolicy although the network plugin, bridge or flannel, does not enforce it. Set it to true for charts that ship policies, or if you run a policy controller of your own.',
      computedDefault: '`false` for a new cluster; an existing cluster stays as it is',
      change: onBootstrap,
    }),
    firewalld_cluster_only: setting(bool.exactOptional(), {
      description:
        "Whether firewalld opens the ports of etcd only to the control planes, and that of kubelet only to the nodes. With false, they are open to the whole zone of the cluster's network.",
      computedDefault: '`true` for a new host; a host on which hlb has opened them to the zone stays as it is',
      change: onBootstrap,
    }),
    helm_archive: setting(z.strictObject({ url: filledText, sha256: checksum }).exactOptional(), {
      description: 'The "url" and "sha256" of the release archive of helm, for a control plane that has no helm.',
      computedDefault: 'the version that hlb pins, from get.helm.sh',
      change: nextRun,
    }),
    network_plugin_images: setting(texts.default([]), {
      description: 'Images of the plugin as tar files beside the inventory, for nodes that reach no registry.',
      change: onBootstrap,
    }),
    pod_subnet: setting(ipRanges.exactOptional(), {
      description:
        'The addresses of pods; two ranges with a comma for IPv4 and IPv6. Empty if the network plugin has its own.',
      computedDefault: '`10.244.0.0/16`, or `fd00:10:244::/56` if a control plane has an IPv6 address',
      change: inUse,
      refused: true,
      example: '10.244.0.0/16',
    }),
    service_subnet: setting(
      ipRanges.refine((ranges) => ranges !== '', 'a range such as 10.96.0.0/12').exactOptional(),
      {
        description: 'The addresses of services; two ranges with a comma for IPv4 and IPv6.',
        computedDefault: '`10.96.0.0/12`, or `fd00:10:96::/112` if a control plane has an IPv6 address',
        change: inUse,
        refused: true,
        example: '10.96.0.0/12',
      },
    ),
    http_proxy: setting(proxyUrl.default(''), {
      description:
        "The proxy through which the nodes get packages and images. hlb's requests to the cluster never use it.",
      change: newProxy,
      example: 'http://proxy.example.org:3128',
      secret: true,
    }),
    https_proxy: setting(proxyUrl.exactOptional(), {
      description: 'The proxy for HTTPS, if it is another one.',
      computedDefault: '`http_proxy`',
      change: newProxy,
      secret: true,
    }),
    no_proxy: setting(texts.default([]), {
      description:
        'Names, domains and ranges that the nodes reach without the proxy. hlb adds the nodes, the endpoint, both subnets and the DNS domain.',
      change: newProxy,
    }),
    network_seconds: setting(integer(0).default(600), {
      description: 'Seconds until every node must be ready after the plugin was installed.',
      change: nextRun,
    }),
    network_proof_image: setting(text.default('registry.k8s.io/e2e-test-images/busybox:1.36.1-1'), {
      description: 'A busybox image for the pods that test the network at the end of bootstrap.yml. Empty: no test.',
      change: nextRun,
    }),
    network_proof_seconds: setting(integer(0).default(90), {
      description: 'Seconds for the pods of that test to start, and again for them to get their answers.',
      change: nextRun,
    }),
  },
};
