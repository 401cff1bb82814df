why: comparing changes nothing
params:
  placement: static_pod
  endpoint: 127.0.0.1:16443
  template: pod.j2
  state: { joined: false, balancer: "", endpoint: "" }
inputs:
  - { need: { kind: template, src: pod.j2 }, input: { content: "pod\n" } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml }, fact: { exists: false } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: inactive } }
result: { from: static_pod, moves: false, starts: true, old_ports: [] }
