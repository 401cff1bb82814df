import { z } from 'zod';
import { bool, clusterConfiguration, flags, passingThrough, text, texts } from './types.ts';
import { configured, setting, throughApi } from './setting.ts';

const mapping = passingThrough({});
/** The fields of an add-on's pods that hlb compares and keeps. */
export const AddOnPods = z.strictObject({
  resources: mapping.exactOptional(),
  affinity: mapping.exactOptional(),
  nodeSelector: mapping.exactOptional(),
  tolerations: z.array(mapping).exactOptional(),
  topologySpreadConstraints: z.array(mapping).exactOptional(),
});
const addOnOverrides = z.strictObject({
  coredns: AddOnPods.extend({ Corefile: text.exactOptional() }).exactOptional(),
  'kube-proxy': AddOnPods.exactOptional(),
});

export const kubernetes = {
  ofCluster: {
    kubeadm_config: setting(clusterConfiguration.default({}), {
      description:
        'Fields of kubeadm\'s ClusterConfiguration. "extraArgs" may be a mapping, in which a list repeats a flag.',
      change: 'configure.yml applies it, one control plane at a time. Another "networking.dnsDomain" is refused.',
      example: '{apiServer: {certSANs: [api.example.org]}}',
    }),
    control_plane_files: setting(texts.default([]), {
      description:
        'Files that flags name, such as an audit policy. Each PATH begins at the folder of the inventory, and is copied to /etc/kubernetes/PATH.',
      change: configured,
    }),
    kubeadm_patches: setting(text.default(''), {
      description: "A folder of kubeadm's patches. Its path begins at the folder of the inventory.",
      change: configured,
    }),
    kube_proxy: setting(bool.default(true), {
      description: 'Whether the cluster gets kube-proxy. Turn it off only if the network plugin replaces it.',
      change: 'configure.yml installs kube-proxy. One that is turned off keeps running until you delete it.',
    }),
    kube_proxy_config: setting(passingThrough({}).default({}), {
      description: 'Fields of a KubeProxyConfiguration.',
      change: 'configure.yml applies it and restarts kube-proxy.',
      example: '{mode: nftables}',
    }),
    addon_overrides: setting(addOnOverrides.default({}), {
      description:
        'For "coredns" and "kube-proxy": the "resources", "affinity", "nodeSelector", "tolerations" and "topologySpreadConstraints" that replace those of kubeadm, and for CoreDNS the "Corefile".',
      change: 'configure.yml applies it and restarts the add-on. Upgrades keep it.',
    }),
    pods_on_control_planes: setting(bool.default(false), {
      description: 'Whether ordinary pods may run on the control planes.',
      change: throughApi,
      example: 'true',
    }),
    cgroup_driver: setting(z.enum(['systemd', 'cgroupfs']).default('systemd'), {
      description:
        'The cgroup driver of kubelet and containerd. Use cgroupfs only where systemd does not own the cgroups.',
      change: 'kubelet and containerd must change it together, without pods: drain and reinstall each node.',
      refused: true,
    }),
    kubeadm_skip_phases: setting(texts.default([]), {
      description: 'Phases that "kubeadm init" skips.',
      change: 'It is read when the cluster is created. configure.yml installs an add-on that is no longer skipped.',
    }),
    ignore_preflight_errors: setting(texts.default([]), {
      description: 'Names of kubeadm\'s preflight checks that may fail; "all" is refused.',
      change: 'Nodes that join or are upgraded later use it.',
    }),
  },
  ofHost: {
    kubelet_config: setting(passingThrough({}).default({}), {
      description: 'Fields of a KubeletConfiguration.',
      change: configured,
      example: '{maxPods: 200}',
    }),
    kubelet_flags: setting(flags.default([]), {
      description: 'Flags of kubelet that have no field in "kubelet_config". They may be a mapping, such as {v: 2}.',
      change: configured,
    }),
  },
};
