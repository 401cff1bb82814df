import type { Rule } from '../model/rule.ts';

/** Kubespray's unit of kubelet reads this file: https://github.com/kubernetes-sigs/kubespray/blob/46dbdd399/roles/kubernetes/node/tasks/kubelet.yml */
export const kubesprayTrace = '/etc/kubernetes/kubelet.env';

export const kubesprayReason =
  "Kubespray has made this cluster, and hlb changes no such cluster: its kubelets read Kubespray's files instead of kubeadm's, its programs are no packages, and its etcd and balancers are Kubespray's own. Keep using Kubespray, or move the workloads to a new cluster";

export const ofKubespray: Rule = ({ state }) =>
  state.kubespray === true
    ? {
        kind: 'broken',
        reason: `${kubesprayReason}. If Kubespray no longer manages this host, remove ${kubesprayTrace}`,
      }
    : undefined;
