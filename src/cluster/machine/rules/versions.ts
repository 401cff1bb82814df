import { ignoresCheck } from '../../model/machine/inputs.ts';
import { isOlder, minorOf, oldestContainerd, releaseOf, seriesOf, versionOfNewClusters } from '../../model/versions.ts';
import { rejectedNames, removedApis } from '../../releases/removed-names.ts';
import { isAllowed, type MachineRule, unsupported, warning } from './rule.ts';

/** Compares the wanted version of Kubernetes and the machines with the table in src/cluster/model/versions.ts. */

/** Maintenance installs nothing, and a separate balancer runs no Kubernetes. */
const onNodes =
  (rule: MachineRule): MachineRule =>
  (view) =>
    view.node.is_node && view.before !== 'maintenance' ? rule(view) : undefined;

/** Like `unsupported`, but the advice does not offer --allow, since a program would then fail after the first changes. */
const wouldFail: typeof unsupported = (view, name, reason, advice) =>
  unsupported(view, name, reason, advice).map((work) => ({ ...work, advice }));

/** Reported for the control planes alone, since the version belongs to the cluster. */
export const endedVersion = onNodes((view) => {
  if (!view.node.is_control_plane) return undefined;
  const minor = minorOf(view.cluster.kubernetes_version);
  const release = releaseOf(view.cluster.kubernetes_version);
  if (minor > release.minor)
    return warning(
      `Kubernetes v1.${minor} is newer than v1.${release.minor}, the newest that this hlb can check`,
      'update hlb',
    );
  const today = new Date(view.now * 1000).toISOString().slice(0, 10);
  if (today <= release.endOfLife) return undefined;
  const reason =
    minor < release.minor
      ? `Kubernetes v1.${minor} has reached its end of life`
      : `Kubernetes v1.${minor} reached its end of life on ${release.endOfLife}`;
  const isNew = !view.machines.some(({ state }) => state.joined);
  return warning(
    reason,
    isNew ? `set kubernetes_version to ${versionOfNewClusters}` : `run "hlb upgrade v1.${minor + 1}.PATCH"`,
  );
});

/** https://kep.k8s.io/5495 */
export const deprecatedIpvs = onNodes(({ cluster, node }) =>
  node.is_control_plane && cluster.kube_proxy_config['mode'] === 'ipvs'
    ? warning("kube-proxy's mode ipvs is deprecated since Kubernetes v1.35", 'plan a move to the mode nftables')
    : undefined,
);

/** kubeadm has a check of its own: https://github.com/kubernetes/kubernetes/pull/134744 */
export const cgroupVersion = onNodes((view) => {
  const { cluster, node, state } = view;
  if (state.system.cgroup_version === 2 || releaseOf(cluster.kubernetes_version).cgroupV1) return undefined;
  if (node.kubelet_config['failCgroupV1'] === false && ignoresCheck(cluster, 'SystemVerification')) return undefined;
  const applied = state.joined && view.before === 'upgrade' ? ', and run "hlb apply" before the upgrade' : '';
  return wouldFail(
    view,
    'cgroup',
    `it has cgroup v1, which Kubernetes v1.${minorOf(view.cluster.kubernetes_version)} accepts only with failCgroupV1: false in kubelet_config and SystemVerification in ignore_preflight_errors`,
    `boot the host with systemd.unified_cgroup_hierarchy=1; or, to keep cgroup v1, add "kubelet_config: {failCgroupV1: false}" and "ignore_preflight_errors: [SystemVerification]" to the inventory${applied}`,
  );
});

export const containerdVersion = onNodes((view) => {
  const { kubernetes_version: version } = view.cluster;
  const { installed, wanted, problem } = view.state.containerd;
  // Only configure.yml changes the containerd of a node, so an upgrade of Kubernetes meets the installed one.
  const used = view.state.joined ? installed : wanted;
  // Another rule reports the problem of a new node.
  if (seriesOf(used) === '' || (problem !== '' && !view.state.joined)) return undefined;
  const fix = view.state.joined ? 'set containerd_version, and run "hlb apply"' : 'set containerd_version';
  const oldest = oldestContainerd(version);
  if (isOlder(used, oldest)) {
    const reason = `it has containerd ${used}, and the kubelet of v1.${minorOf(view.cluster.kubernetes_version)} needs ${oldest} or later`;
    return wouldFail(view, 'containerd', reason, fix);
  }
  const tested = releaseOf(version).containerd;
  const least = tested.find((one) => seriesOf(one) === seriesOf(used)) ?? tested.at(-1) ?? '';
  if (!isOlder(used, least) || isAllowed(view, 'containerd')) return undefined;
  return warning(
    `containerd ${used} is not tested with Kubernetes v1.${minorOf(view.cluster.kubernetes_version)}`,
    `set containerd_version to ${least} or later`,
  );
});

export const removedNames = onNodes((view) => {
  const settings = { ...view, kubeletArguments: view.state.system.kubelet_arguments };
  return [
    ...rejectedNames(settings, minorOf(view.cluster.kubernetes_version)).flatMap(({ reason }) =>
      wouldFail(view, 'flags', reason, 'remove it'),
    ),
    ...removedApis(settings, minorOf(view.cluster.kubernetes_version)).flatMap((reason) =>
      unsupported(view, 'flags', reason, 'remove it'),
    ),
  ];
});
