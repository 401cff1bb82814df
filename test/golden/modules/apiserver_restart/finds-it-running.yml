why: kube-apiserver runs
params: { state: started }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/kube-apiserver.yaml }, fact: { exists: true, content: "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - command:\n    - kube-apiserver\n    - --advertise-address=192.0.2.11\n    - --secure-port=6443\n" } }
  - { ask: { kind: file, path: /etc/kubernetes/.hlb-stopped-kube-apiserver.yaml }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers, pod: kube-apiserver }, fact: { containers: [{ id: aaa1, name: kube-apiserver, pod: kube-apiserver-cp1, createdAt: 1700000000000 }] } }
