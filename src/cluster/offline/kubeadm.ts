import { hasAddOn, kubeadmApi } from '../kubeadm-config/documents.ts';
import type { ClusterModel } from '../model/settings/model.ts';

type Cluster = Pick<ClusterModel, 'kubeadm_config' | 'kubeadm_skip_phases' | 'kube_proxy' | 'kubernetes_version'>;

/** Returns a file for `kubeadm config images list`, with only those fields of the cluster that choose images. */
export function imageConfiguration(cluster: Cluster): string {
  const { imageRepository, dns, etcd } = cluster.kubeadm_config;
  const documents = [
    // Without an address, kubeadm would look for the default route of the machine that collects.
    { apiVersion: kubeadmApi, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '192.0.2.1' } },
    {
      apiVersion: kubeadmApi,
      kind: 'ClusterConfiguration',
      kubernetesVersion: cluster.kubernetes_version,
      imageRepository,
      dns: { imageRepository: dns?.imageRepository, imageTag: dns?.imageTag, disabled: !hasAddOn(cluster, 'coredns') },
      etcd: { local: { imageRepository: etcd?.local?.imageRepository, imageTag: etcd?.local?.imageTag } },
      proxy: { disabled: !hasAddOn(cluster, 'kube-proxy') },
    },
  ];
  return documents.map((document) => `${JSON.stringify(document)}\n`).join('---\n');
}

/** Workers run the other images of kubeadm's list: pause, kube-proxy and CoreDNS. */
export const isOfControlPlane = (image: string): boolean =>
  /\/(kube-apiserver|kube-controller-manager|kube-scheduler|etcd)[:@][^/]*$/.test(image);
