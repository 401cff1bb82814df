params: { name: w1, state: cordoned }
host:
  - { ask: { kind: command }, fact: { stdout: "{\"metadata\":{\"name\":\"w1\",\"labels\":{\"disk\":\"hdd\"}},\"spec\":{},\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}],\"nodeInfo\":{\"kubeletVersion\":\"v1.34.9\"}}}" } }
changes:
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - label
      - node
      - w1
      - --overwrite
      - hlb.node-restriction.kubernetes.io/cordoned=true
    touches:
      - kubernetes
    timeoutMs: 60000
    quiet: true
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - cordon
      - w1
    touches:
      - kubernetes
    timeoutMs: 60000
    summary: cordon node w1
done:
  - { stdout: "node/w1 annotated\n" }
  - { stdout: "node/w1 cordoned\n" }
result: { exists: true, ready: true, unschedulable: true, cordoned: true, own: true, version: v1.34.9 }
