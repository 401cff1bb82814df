params: { name: w1, state: uncordoned, only_own: true }
host:
  - { ask: { kind: command }, fact: { stdout: "{\"metadata\":{\"name\":\"w1\",\"labels\":{\"hlb.node-restriction.kubernetes.io/cordoned\":\"true\"}},\"spec\":{\"unschedulable\":true},\"status\":{}}" } }
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - uncordon
      - w1
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: uncordon node w1
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - label
      - node
      - w1
      - hlb.node-restriction.kubernetes.io/cordoned-
    touches:
      - kubernetes
    timeoutMs: 60000
    quiet: true
done:
  - { stdout: "node/w1 uncordoned\n" }
  - { stdout: "node/w1 annotated\n" }
result: { exists: true, unschedulable: false, cordoned: false, own: false }
