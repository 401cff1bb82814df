why: no attempt of kubeadm is unfinished
params: { state: cleaned, cluster: {} }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
