why: etcd is stopped
params: { component: etcd, state: stopped }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/etcd.yaml }, fact: { exists: false } }
  - { ask: { kind: file, path: /etc/kubernetes/.hlb-stopped-etcd.yaml }, fact: { exists: true, content: "spec:\n  containers:\n  - command:\n    - etcd\n    - --listen-metrics-urls=http://127.0.0.1:2381\n" } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers, pod: etcd }, fact: { containers: [] } }
