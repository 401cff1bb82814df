import { hasNodeRestriction } from './hardening.ts';
import type { SettingPath, SettingProblem } from '../model/settings/problem.ts';
import type { Flag } from '../model/settings/types.ts';
import type { ClusterSettings, HostSettings } from '../model/settings/all.ts';

const use = (setting: string): string => `Use the setting "${setting}"`;
const written = 'Leave it out: hlb writes it';
const ofEachNode = 'Leave it out: kubeadm derives it from "node_name" and "node_address" of each node';
const document = { apiVersion: written, kind: written };

/** What to do instead of setting a field or flag, by the path above it and its name. */
const owned: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  kubeadm_config: {
    ...document,
    kubernetesVersion: use('kubernetes_version'),
    controlPlaneEndpoint: 'Leave it out: it follows from "lb_placement", or from the setting "control_plane_endpoint"',
    certificatesDir: 'Leave it out: hlb manages certificates only in /etc/kubernetes/pki',
  },
  'kubeadm_config.networking': { podSubnet: use('pod_subnet'), serviceSubnet: use('service_subnet') },
  'kubeadm_config.proxy': { disabled: use('kube_proxy') },
  'kubeadm_config.apiServer.extraArgs': {
    'secure-port': use('api_port'),
    'advertise-address': use('node_address'),
    'service-cluster-ip-range': use('service_subnet'),
  },
  'kubeadm_config.controllerManager.extraArgs': {
    'cluster-cidr': use('pod_subnet'),
    'service-cluster-ip-range': use('service_subnet'),
  },
  'kubeadm_config.etcd.local.extraArgs': {
    name: ofEachNode,
    'advertise-client-urls': ofEachNode,
    'initial-advertise-peer-urls': ofEachNode,
    'initial-cluster': ofEachNode,
  },
  kube_proxy_config: document,
  kubelet_config: {
    ...document,
    cgroupDriver: use('cgroup_driver'),
    registerWithTaints: use('node_taints'),
    staticPodPath: 'Leave it out: hlb manages static pods only in /etc/kubernetes/manifests',
  },
  kubelet_flags: {
    'node-ip': use('node_ips'),
    'hostname-override': use('node_name'),
    'node-labels': use('node_labels'),
    'register-with-taints': use('node_taints'),
    'cgroup-driver': use('cgroup_driver'),
  },
};

/** Says what to do instead of setting a field or flag; undefined if the inventory may set it. */
export const insteadOfOwned = (path: readonly (string | number)[]): string | undefined =>
  Object.entries(owned[path.slice(0, -1).join('.')] ?? {}).find(([name]) => name === path.at(-1))?.[1];

/** Finds fields and flags that hlb writes itself or cannot manage, and flags that are written with their dashes. */
export function ownedInCluster({ kubeadm_config: config, kube_proxy_config }: ClusterSettings): SettingProblem[] {
  const name = 'kubeadm_config';
  return [
    ...fields([name], config),
    ...fields([name, 'networking'], config.networking),
    ...fields([name, 'proxy'], config.proxy),
    ...flags([name, 'apiServer', 'extraArgs'], config.apiServer?.extraArgs),
    ...disabledNodeRestriction(config.apiServer?.extraArgs ?? []),
    ...flags([name, 'controllerManager', 'extraArgs'], config.controllerManager?.extraArgs),
    ...flags([name, 'scheduler', 'extraArgs'], config.scheduler?.extraArgs),
    ...flags([name, 'etcd', 'local', 'extraArgs'], config.etcd?.local?.extraArgs),
    ...fields(['kube_proxy_config'], kube_proxy_config),
  ];
}

/** Does the same for the settings of one host. */
export function ownedOnHost({ kubelet_config, kubelet_flags }: HostSettings): SettingProblem[] {
  return [...fields(['kubelet_config'], kubelet_config), ...flags(['kubelet_flags'], kubelet_flags)];
}

function disabledNodeRestriction(given: readonly Flag[]): SettingProblem[] {
  return given
    .filter(({ name, value }) => name === 'disable-admission-plugins' && hasNodeRestriction(value))
    .map(({ name }) => ({
      code: 'cluster/owned-field',
      path: ['kubeadm_config', 'apiServer', 'extraArgs', name],
      message: 'The inventory must not disable the admission plugin NodeRestriction',
      help: 'Take it out of the list. Without it, each node can change all Nodes and pods',
    }));
}

function fields(path: SettingPath, value: object | undefined): SettingProblem[] {
  return Object.keys(value ?? {}).flatMap((field) => refusal([...path, field]));
}

function flags(path: SettingPath, given: readonly Flag[] | undefined): SettingProblem[] {
  return (given ?? []).flatMap(({ name }): SettingProblem[] => {
    if (!/^-|=/.test(name)) return refusal([...path, name]);
    return [
      {
        code: 'cluster/bad-value',
        path: [...path, name],
        message: `Expected only the name of a flag in "${path.join('.')}", found "${name}"`,
        help: `Write it without dashes, and its value after a colon: "${name.replace(/^-+|=.*$/g, '')}: VALUE"`,
      },
    ];
  });
}

function refusal(path: SettingPath): SettingProblem[] {
  const help = insteadOfOwned(path);
  if (help === undefined) return [];
  return [{ code: 'cluster/owned-field', path, message: `The inventory must not set "${path.join('.')}"`, help }];
}
