rounds: 2
params: { state: cleaned, cluster: {} }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/hlb-kubeadm-unfinished }, fact: { exists: true, content: "join\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file, path: /etc/kubernetes/pki/ca.key }, fact: { exists: true } }
  - { ask: { kind: file, path: /etc/kubernetes/manifests/etcd.yaml }, fact: { exists: true, content: "- --data-dir=/srv/etcd" } }
  - { ask: { kind: file, path: /srv/etcd/member }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: unit }, fact: { loadState: loaded } }
  - { ask: { kind: containers }, fact: {} }
changes:
  - { kind: systemctl, verb: stop, unit: kubelet.service, scope: system }
  - { kind: remove, path: /etc/kubernetes/kubelet.conf }
  - { kind: remove, path: /etc/kubernetes/bootstrap-kubelet.conf }
