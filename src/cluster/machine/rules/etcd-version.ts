import { fullImageName } from '../../model/image-name.ts';
import { etcdBefore, etcdFollowsKubernetes, etcdImageOf, etcdPatchFor, etcdTagOf } from '../../releases/etcd-patch.ts';
import { isOlder, minorOf, releaseOf, seriesOf } from '../../model/versions.ts';
import { isAllowed, type MachineRule, unsupported, warning } from './rule.ts';

const setting = 'kubeadm_config.etcd.local.imageTag';

/** A folder lacks the patch release if an earlier hlb has collected it, or if etcd is behind the series of its Kubernetes. */
const uncollectedPatch: MachineRule = (view) => {
  const { cluster, state } = view;
  const patch = etcdPatchFor(state.system.etcd, cluster.kubernetes_version);
  const usesFolder = view.before === 'upgrade' && cluster.offline_folder !== '' && state.offline.problems.length === 0;
  if (patch === undefined || !usesFolder) return undefined;
  const image = fullImageName(etcdImageOf(cluster, patch));
  if (state.offline.images.some(({ name }) => name === image)) return undefined;
  const reason = `its etcd needs ${patch} before the upgrade, and the offline folder lacks ${image}`;
  return unsupported(view, 'etcd', reason, `run "hlb collect" again, with "--image ${image}"`);
};

/** With a tag in the inventory, the operator chooses the versions of etcd. */
const ownTag: MachineRule = (view) => {
  const { cluster, state } = view;
  const own = seriesOf(cluster.kubeadm_config.etcd?.local?.imageTag ?? '');
  const [minor, usual] = [minorOf(cluster.kubernetes_version), releaseOf(cluster.kubernetes_version).etcd];
  // https://github.com/kubernetes/kubernetes/blob/v1.36.0/cmd/kubeadm/app/phases/etcd/local.go (getEtcdCommand)
  if (minor >= 36 && isOlder(`${own}.0`, '3.6.0'))
    return unsupported(
      view,
      'etcd',
      `${setting} names etcd ${own}, which does not start with the flags that kubeadm gives it from v1.36 on`,
      `remove ${setting}`,
    );
  const least = etcdBefore[own];
  if (least !== undefined && isOlder(state.system.etcd, least))
    return unsupported(
      view,
      'etcd',
      `its etcd is ${state.system.etcd}, and the upgrade to etcd ${own} is safe only from ${least} on`,
      `remove ${setting}, so that "hlb upgrade" chooses the versions, or first set it to ${etcdTagOf(least)} and run "hlb apply"`,
    );
  if (own === '' || own === usual || isAllowed(view, 'etcd')) return undefined;
  return warning(`${setting} names etcd ${own}, and Kubernetes v1.${minor} is tested with etcd ${usual}`);
};

export const etcdVersion: MachineRule = (view) => {
  const { cluster, node } = view;
  if (!node.is_control_plane || view.before === 'maintenance' || cluster.kubeadm_config.etcd?.external !== undefined)
    return undefined;
  return etcdFollowsKubernetes(cluster) ? uncollectedPatch(view) : ownTag(view);
};
