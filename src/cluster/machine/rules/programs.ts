import { buildProblem, parseVersion, versionProblem } from '../../balancer/haproxy/config.ts';
import { ignoresCheck, prepares } from '../../model/machine/inputs.ts';
import { kubernetesPrograms, toolPackages } from '../../model/machine/systems.ts';
import { type MachineRule, type MachineView, warning } from './rule.ts';

/** The programs and capabilities that later steps need, when those would find them missing only after the first change. */

const isNewNode = ({ node, state, before }: MachineView): boolean => prepares(before) && node.is_node && !state.joined;

/** Each supported system offers a haproxy that suits, so only an installed one can be wrong. */
const unusableHaproxy: MachineRule = ({ cluster, state: { programs }, before }) => {
  const reason = versionProblem(parseVersion(programs.haproxy)) ?? buildProblem(programs.haproxy);
  if (reason === undefined) return undefined;
  const other = cluster.lb_placement === 'service' ? ', or set lb_placement: static_pod' : '';
  const advice = `replace /usr/sbin/haproxy with the package of a supported system${other}`;
  return { refuses: prepares(before), inPlan: true, reason, advice };
};

const missingKubernetes: MachineRule = (view) => {
  const { cluster, node, state } = view;
  const missing = kubernetesPrograms.filter(
    (name) => state.system.missing_programs.includes(name) && (name !== 'kubectl' || node.is_control_plane),
  );
  if (!isNewNode(view) || cluster.kubernetes_packages || missing.length === 0) return undefined;
  return {
    refuses: true,
    reason: `it lacks ${missing.join(', ')}, and "kubernetes_packages" is false`,
    advice: "install these programs in root's PATH, or set kubernetes_packages: true",
  };
};

/** Reports those that hlb does not install itself. */
const missingTools: MachineRule = ({ node, state: { system } }) => {
  const installed = [...system.packages, ...(node.is_node ? node.node_packages : [])];
  const missing = toolPackages(system).filter((name) => !installed.includes(name));
  if (missing.length === 0) return undefined;
  return warning(
    `it lacks the packages ${missing.join(', ')}, whose programs hlb runs`,
    node.is_node ? 'install them, or add them to node_packages' : 'install them',
  );
};

const unavailableAge: MachineRule = (view) =>
  isNewNode(view) && view.state.programs.age_unavailable
    ? warning(
        'no repository has age, so this control plane will make no scheduled backups',
        'enable EPEL (on Rocky Linux and AlmaLinux: dnf install epel-release), or set backup_hours: 0',
      )
    : undefined;

/** The kernel of a Raspberry Pi, for example, starts without the controller "memory". */
const missingControllers: MachineRule = (view) => {
  const { missing_controllers: missing } = view.state.system;
  if (!isNewNode(view) || ignoresCheck(view.cluster, 'SystemVerification') || missing.length === 0) return undefined;
  const parameters = missing.map((name) => `cgroup_enable=${name}`).join(' ');
  return {
    refuses: true,
    reason: `kubeadm needs the cgroup controllers ${missing.join(', ')}, and /sys/fs/cgroup/cgroup.controllers lacks them`,
    advice: `remove cgroup_disable from the kernel's command line, or on a Raspberry Pi add ${parameters}; in a container, delegate them`,
  };
};

export const programRules = [unusableHaproxy, missingKubernetes, missingTools, unavailableAge, missingControllers];
