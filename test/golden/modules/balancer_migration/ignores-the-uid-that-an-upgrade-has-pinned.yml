why: comparing changes nothing
params:
  placement: static_pod
  endpoint: 127.0.0.1:17443
  template: pod.j2
  state: { joined: true, balancer: "static_pod", endpoint: "127.0.0.1:17443" }
inputs:
  - { need: { kind: template, src: pod.j2 }, input: { content: "pod\n" } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml }, fact: { exists: true, content: "pod\n  uid: abc # hlb: with this UID, a kubelet of another version keeps the pod\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: inactive } }
result: { due: false, replaces: false, old_ports: [] }
