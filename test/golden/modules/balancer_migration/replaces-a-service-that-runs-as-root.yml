why: comparing changes nothing
rounds: 2
params:
  placement: service
  endpoint: 127.0.0.1:16443
  template: pod.j2
  state: { joined: true, balancer: service, endpoint: "127.0.0.1:16443" }
inputs:
  - { need: { kind: template, src: pod.j2 }, input: { content: "pod\n" } }
host:
  - { ask: { kind: file, path: /proc/700 }, fact: { exists: true, uid: 0 } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: unit, name: haproxy-apiserver-lb.service }, fact: { activeState: active, mainPid: 700 } }
  - { ask: { kind: unit }, fact: { activeState: inactive } }
result: { due: true, replaces: true, moves: false }
