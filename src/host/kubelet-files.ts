/** The files that tie a kubelet to its cluster, at kubeadm's default paths. */
export const kubeletFlagsFile = '/var/lib/kubelet/kubeadm-flags.env';
/** From 1.34 on, kubeadm keeps the socket of the container runtime here. Only kubeadm reads it. */
export const kubeletInstanceConfig = '/var/lib/kubelet/instance-config.yaml';
export const kubeletKubeconfig = '/etc/kubernetes/kubelet.conf';
/** kubelet gets it from the cluster. A kubelet without it has never run a pod of the cluster. */
export const kubeletCertificate = '/var/lib/kubelet/pki/kubelet-client-current.pem';
