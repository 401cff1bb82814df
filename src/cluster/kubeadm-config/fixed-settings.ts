import { isJsonObject, type Json } from '../../core/value.ts';
import type { Difference } from '../model/differences.ts';
import type { Target } from './comparison.ts';
import { changeText } from './describe.ts';
import { pathOf } from './fields.ts';

const subnets = 'Running pods and services have addresses of the old range, so another one needs a new cluster';
const domain = 'Running pods and all tokens of service accounts use the old domain, so another one needs a new cluster';
const address =
  'The other nodes know this control plane by its name and address. Replace it with "hlb play replace-control-plane.yml"';
const data = 'etcd would start without its data';

/** Why a field cannot change while the cluster runs, by its configuration and path. */
const reasons: Readonly<Record<string, string>> = {
  'kubeadm-config field networking podSubnet': subnets,
  'kubeadm-config field networking serviceSubnet': subnets,
  'kubeadm-config field networking dnsDomain': domain,
  'kubeadm-config field etcd local dataDir': data,
  'kubeadm-config field caCertificateValidityPeriod': 'The certificate authorities exist already',
  'kube-apiserver flag service-cluster-ip-range': subnets,
  'kube-apiserver flag advertise-address': address,
  'kube-apiserver flag secure-port': 'No balancer would find the API server',
  'kube-controller-manager flag cluster-cidr': subnets,
  'kube-controller-manager flag service-cluster-ip-range': subnets,
  'etcd flag data-dir': data,
  'etcd flag wal-dir': data,
  'etcd flag name': address,
  'etcd flag initial-advertise-peer-urls': address,
  'kubelet field clusterDomain': domain,
  'kubelet field staticPodPath': 'kubelet would stop the static pods, the balancer among them',
  'kubelet field cgroupDriver': 'kubelet and containerd must change it together, on a node without pods',
};

const listOf = (value: Json | undefined): readonly Json[] => [value ?? []].flat();
const hostPathOf = (volume: Json | undefined): Json | undefined =>
  isJsonObject(volume) ? volume['hostPath'] : undefined;

function reasonOf(target: Target, { field, live, wanted }: Difference): string | undefined {
  const name = [target, ...pathOf(field)].join(' ');
  // https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#serviceaccount-token-volume-projection
  // The first issuer signs, so the tokens of running pods name it.
  if (name === 'kube-apiserver flag service-account-issuer' && !listOf(wanted).includes(listOf(live)[0] ?? null))
    return 'The tokens of all pods would be refused. Give the flag a list, with the new issuer before the old one';
  // After each of these, the component reports that it is healthy, so no rollback would follow.
  // A restore by hand usually ends with another hostPath: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  if (name === 'etcd volume etcd-data' && hostPathOf(live) !== hostPathOf(wanted)) return data;
  if (name === 'etcd flag force-new-cluster' && (wanted ?? 'false') !== 'false')
    return 'Each member would become a cluster of its own. To recover etcd, use recover-quorum.yml';
  if (name === 'kube-apiserver flag etcd-prefix' && (live ?? '/registry') !== (wanted ?? '/registry'))
    return 'The API server would serve an empty cluster';
  return reasons[name];
}

/** Says why a change must not be made on a running cluster; undefined if it may. */
export function fixedSetting(target: Target, change: Difference): string | undefined {
  const reason = reasonOf(target, change);
  return reason === undefined ? undefined : `This change is refused: ${changeText(target, change)}. ${reason}`;
}
