import type { ClusterModel } from './settings/model.ts';

/** The static pods that kubeadm creates on a control plane, in the order in which it upgrades them. */
export const components = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
export type Component = (typeof components)[number];

/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
export const etcdPeerPort = 2380;

/** Returns the static pods of a control plane of this cluster. */
export const componentsIn = ({ external_etcd }: Pick<ClusterModel, 'external_etcd'>): readonly Component[] =>
  components.filter((name) => name !== 'etcd' || external_etcd === null);
