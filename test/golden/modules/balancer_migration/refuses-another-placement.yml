params:
  placement: kube_vip
  endpoint: 127.0.0.1:16443
  template: pod.j2
  state: { joined: true, balancer: "static_pod", endpoint: "127.0.0.1:16443" }
inputs:
  - { need: { kind: template, src: pod.j2 }, input: { content: "pod\n" } }
host:
  - { ask: { kind: file, path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml }, fact: { exists: true, content: "pod\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit }, fact: { activeState: inactive } }
refuse: replaces only balancers that run as static_pod or service
