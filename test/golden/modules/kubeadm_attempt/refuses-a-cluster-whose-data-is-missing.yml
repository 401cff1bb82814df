rounds: 2
params: { state: cleaned, cluster: {} }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/hlb-kubeadm-unfinished }, fact: { exists: true, content: "init\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /var/lib/kubelet/pki/kubelet-client-current.pem }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: unit }, fact: { loadState: loaded } }
  - { ask: { kind: containers }, fact: {} }
refuse: etcd has no data in /var/lib/etcd/member
