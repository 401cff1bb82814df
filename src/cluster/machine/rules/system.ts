import { hasAddOn } from '../../kubeadm-config/documents.ts';
import { firewalldWork, runtimeOnly } from '../../network/firewalld.ts';
import { prepares } from '../../model/machine/inputs.ts';
import { isKnownSystem, knownArchitectures, knownSystems } from '../../model/machine/systems.ts';
import { type IntrusionRule, type MachineRule, unsupported, warning } from './rule.ts';

const known = knownSystems.map(({ title, releases }) => `${title} ${releases.join(', ')}`).join('; ');

export const unknownSystem: MachineRule = (view) => {
  const { distribution, version } = view.state.system;
  if (view.before === 'maintenance' || isKnownSystem(distribution, version)) return undefined;
  const reason = `it runs ${distribution} ${version}, and hlb knows only these systems: ${known}`;
  return unsupported(view, 'system', reason, 'install one of them');
};

export const unknownArchitecture: MachineRule = (view) => {
  const { architecture } = view.state.system;
  if (view.before === 'maintenance' || knownArchitectures.includes(architecture)) return undefined;
  const reason = `its architecture is ${architecture}, and hlb knows only ${knownArchitectures.join(' and ')}`;
  return unsupported(view, 'architecture', reason, 'use another machine');
};

/** `--allow` does not lift this: the first installation would fail. */
export const noPackageManager: MachineRule = ({ cluster, node, state, before }) => {
  const installs = cluster.kubernetes_packages || node.node_packages.length > 0;
  if (!installs || state.joined || !prepares(before) || ['apt', 'dnf'].includes(state.package_manager))
    return undefined;
  return {
    refuses: true,
    reason: `hlb installs packages with apt or dnf, and the host has ${state.package_manager}`,
    advice:
      'install containerd, kubelet, kubeadm, kubectl and crictl yourself, and set kubernetes_packages: false and node_packages: []',
  };
};

/** Rocky Linux and AlmaLinux keep only the packages of their newest minor version in their repositories. */
export const unavailableModules: MachineRule = ({ state: { system, joined } }) => {
  if (joined || system.module_package?.offered !== false) return undefined;
  const { name, missing } = system.module_package;
  return {
    refuses: true,
    reason: `its kernel lacks the modules ${missing.join(', ')}, and no repository has ${name}`,
    command: 'dnf install kernel kernel-modules-extra && reboot',
  };
};

/** A container with a label may not write to the folders of the host, as the balancer's pod must. */
export const labelledContainers: MachineRule = (view) => {
  if (!view.state.system.confines_containers) return undefined;
  const reason =
    "SELinux enforces its policy and containerd has enable_selinux, so static pods may not use the host's files";
  return unsupported(view, 'selinux', reason, "remove enable_selinux from containerd's configuration");
};

/** https://docs.rke2.io/known_issues#networkmanager */
export const cloudSetup: MachineRule = ({ node, state }) =>
  node.is_node && state.system.cloud_setup
    ? {
        ...warning('nm-cloud-setup is enabled, and its routing rules can divert the traffic of pods'),
        command: 'systemctl disable nm-cloud-setup.service nm-cloud-setup.timer && reboot',
      }
    : undefined;

/**
 * https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements
 * https://github.com/cilium/cilium/issues/35388
 */
export const firewalldBesidePlugin: MachineRule = ({ cluster, node, state }) => {
  if (!node.is_node || state.firewalld === null) return undefined;
  const disable = 'run "systemctl disable --now firewalld", and protect the host with';
  if (cluster.network_plugin === 'calico')
    return warning(
      'firewalld is on, and Calico requires it to be off, because their rules can interfere',
      `${disable} a HostEndpoint and a GlobalNetworkPolicy of Calico`,
    );
  if (cluster.network_plugin !== 'cilium' || hasAddOn(cluster, 'kube-proxy')) return undefined;
  return warning(
    'firewalld is on, and can drop the TCP connections of pods if Cilium replaces kube-proxy',
    `keep kube-proxy; or ${disable} the host firewall of Cilium`,
  );
};

export const firewalldReload: IntrusionRule = ({ cluster, node, state: { firewalld } }) => {
  const lost = firewalld !== null && firewalldWork(cluster, node, firewalld).reloads ? runtimeOnly(firewalld) : [];
  if (lost.length === 0) return [];
  const why = `That drops what is not permanent: ${lost.join(', ')}. "firewall-cmd --runtime-to-permanent" keeps it`;
  return [{ kind: 'unit', name: 'firewalld.service', action: 'reload', why }];
};
