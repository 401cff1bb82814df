import { repairing } from '../judge/finding.ts';
import type { Rule } from '../judge/rule.ts';

const joining = '--group=system:bootstrappers:kubeadm:default-node-token';
const csr = 'system:certificates.k8s.io:certificatesigningrequests';

export const adminBinding = 'clusterrolebinding/kubeadm:cluster-admins';

/**
 * What kubeadm keeps in the cluster, with the arguments of `kubectl create`, or else the part of `upload-config`. cluster-info
 * and the automatic approval of joins are left out, since hardened clusters restrict them on purpose.
 * https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/
 */
export const kubeadmObjects: Readonly<Record<string, string>> = {
  [adminBinding]: '--clusterrole=cluster-admin --group=kubeadm:cluster-admins',
  'clusterrolebinding/kubeadm:get-nodes': `--clusterrole=kubeadm:get-nodes ${joining}`,
  'clusterrolebinding/kubeadm:kubelet-bootstrap': `--clusterrole=system:node-bootstrapper ${joining}`,
  'clusterrolebinding/kubeadm:node-autoapprove-certificate-rotation': `--clusterrole=${csr}:selfnodeclient --group=system:nodes`,
  'rolebinding/kubeadm:nodes-kubeadm-config': `--role=kubeadm:nodes-kubeadm-config --group=system:nodes ${joining}`,
  'rolebinding/kubeadm:kubelet-config': `--role=kubeadm:kubelet-config --group=system:nodes ${joining}`,
  'configmap/kubeadm-config': 'kubeadm',
  'configmap/kubelet-config': 'kubelet',
};

export const missingObjects: Rule = ({ node, contact, api: { missing } }) =>
  node.name === contact &&
  missing?.answered === true &&
  missing.value.length > 0 &&
  !node.allow.includes('api/missing-objects')
    ? repairing('kubeadm_objects', `the cluster lacks objects of kubeadm: ${missing.value.join(', ')}`)
    : undefined;
