why: "the node has joined: its kubelet runs the pod"
params: { state: up }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: false } }
  - { ask: { kind: unit }, fact: { loadState: loaded } }
  - { ask: { kind: containers }, fact: { containers: [], sandboxes: [] } }
  - { ask: { kind: port }, fact: { listeners: [] } }
