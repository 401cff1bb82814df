import { advised } from '../../model/advised.ts';
import { prepares } from '../../model/machine/inputs.ts';
import { suits, upstreamOf } from '../package-repository.ts';
import type { IntrusionRule, MachineRule, MachineView } from './rule.ts';
import { targetOf } from '../../offline/system.ts';

/** The playbooks correct what these rules find, so only `hlb plan` and `hlb doctor` list it. */
const isListed = ({ node, state, before }: MachineView): boolean =>
  node.is_node && state.joined && (before === 'plan' || before === 'doctor');

export const packagesNotHeld: MachineRule = (view) => {
  const names = view.state.packages.kubernetes.filter(({ held }) => !held).map(({ name }) => name);
  if (!isListed(view) || names.length === 0) return undefined;
  const reason = `the next upgrade of the system may replace packages that are not on hold: ${names.join(', ')}`;
  if (view.cluster.kubernetes_packages) return { playbook: 'bootstrap.yml', reason };
  const remedy =
    view.state.package_manager === 'apt'
      ? { command: advised`apt-mark hold ${names}` }
      : { advice: advised`add excludepkgs=${names.join(',')} to /etc/dnf/dnf.conf` };
  return { kind: 'optional', inPlan: true, reason, ...remedy };
};

/** Optional, since no playbook can help before the owner of the key has extended it. */
export const expiringKey: MachineRule = (view) => {
  const days = view.state.packages.key_days;
  if (view.cluster.offline_folder !== '') return undefined;
  if (!isListed(view) || !view.cluster.kubernetes_packages || days === null || days > 14) return undefined;
  const reason =
    days < 0
      ? 'the signing key of the Kubernetes packages has expired'
      : 'the signing key of the Kubernetes packages expires within two weeks';
  return { kind: 'optional', playbook: 'bootstrap.yml', reason };
};

export const unusableRepository: MachineRule = (view) => {
  const { unusable_file: path } = view.state.packages;
  const isManaged = view.cluster.kubernetes_packages && view.cluster.offline_folder === '';
  return isListed(view) && isManaged && path !== undefined
    ? { playbook: 'bootstrap.yml', reason: `its package manager cannot use ${path}, so updates of packages fail` }
    : undefined;
};

export const unguardedRestarts: MachineRule = (view) =>
  isListed(view) && view.state.packages.restarts_services
    ? { playbook: 'bootstrap.yml', reason: 'an upgrade of its packages may restart containerd or the balancer' }
    : undefined;

/** Packages from the repository that hlb has configured are its own, such as those of a failed bootstrap.yml. */
export const otherKubernetesPackages: IntrusionRule = ({ cluster, node, state, before }) => {
  const { kubernetes, own_repository } = state.packages;
  if (!prepares(before) || !node.is_node || state.joined || !cluster.kubernetes_packages || own_repository) return [];
  return kubernetes
    .filter(({ name, version }) => !suits(name, version, cluster.kubernetes_version))
    .map(({ name, version }) => ({
      kind: 'package',
      name,
      action: 'replace',
      why: `It has the version ${upstreamOf(version)}, and "kubernetes_version" is ${cluster.kubernetes_version}`,
    }));
};

/** The command needs no connection to the hosts, so it also works on the machine that has the internet. */
export const unusableFolder: MachineRule = ({ cluster, state: { offline, system } }) => {
  if (offline.problems.length === 0) return undefined;
  const options = [
    advised`--output ${cluster.offline_folder}`,
    advised`--system ${targetOf(system).name}`,
    `--kubernetes ${cluster.kubernetes_version}`,
    ...system.packages.map((name) => advised`--package ${name}`),
  ];
  return {
    refuses: true,
    reason: `the offline folder cannot be used: ${offline.problems.join('; ')}`,
    command: `hlb collect ${options.join(' ')}`,
  };
};
