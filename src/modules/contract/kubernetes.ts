/** Files of a node that kubeadm, kubelet and hlb use. The paths are kubeadm's defaults. */
export const manifestsDirectory = '/etc/kubernetes/manifests';
export const kubeletConfig = '/var/lib/kubelet/config.yaml';
export { kubeletFlagsFile, kubeletKubeconfig } from '../../host/kubelet-files.ts';
export const bootstrapKubeconfig = '/etc/kubernetes/bootstrap-kubelet.conf';
export const adminKubeconfig = '/etc/kubernetes/admin.conf';
export const standaloneDropIn = '/etc/systemd/system/kubelet.service.d/20-standalone.conf';

/**
 * Returns the flag that makes kubeadm ignore the named preflight errors; none if the list is empty. Modules refuse the
 * name `all`, which would also hide real conflicts.
 */
export function preflightFlag(names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`--ignore-preflight-errors=${names.join(',')}`];
}
