why: it does not wait for the pods
params: { name: w1, state: drained, delete_emptydir_data: true, force: true, wait: false }
host:
  - { ask: { kind: command, argv: [kubectl, "--kubeconfig=/etc/kubernetes/admin.conf", "--request-timeout=20s", get, node, w1, --ignore-not-found, -o, json] }, fact: { stdout: "{\"metadata\":{\"name\":\"w1\",\"labels\":{\"disk\":\"hdd\"}},\"spec\":{},\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}],\"nodeInfo\":{\"kubeletVersion\":\"v1.34.9\"}}}" } }
  - { ask: { kind: command, argv: [kubectl, "--kubeconfig=/etc/kubernetes/admin.conf", "--request-timeout=20s", get, pods, --all-namespaces, "--field-selector=spec.nodeName=w1", "--output=json"] }, fact: { stdout: "{\"items\":[{\"metadata\":{\"name\":\"haproxy-apiserver-lb-w1\",\"namespace\":\"kube-system\",\"annotations\":{\"kubernetes.io/config.mirror\":\"x\"}},\"spec\":{}},{\"metadata\":{\"name\":\"agent\",\"ownerReferences\":[{\"kind\":\"DaemonSet\",\"controller\":true}]},\"spec\":{}},{\"metadata\":{\"name\":\"web\",\"namespace\":\"shop\",\"ownerReferences\":[{\"kind\":\"ReplicaSet\",\"controller\":true}]},\"spec\":{\"volumes\":[{\"name\":\"t\",\"emptyDir\":{}}]}},{\"metadata\":{\"name\":\"lonely\"},\"spec\":{}}]}" } }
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
  - kind: run
    argv:
      - kubectl
      - --kubeconfig=/etc/kubernetes/admin.conf
      - drain
      - w1
      - --ignore-daemonsets=true
      - --delete-emptydir-data=true
      - --force=true
      - --disable-eviction=false
      - --timeout=2s
    touches:
      - kubernetes
    timeoutMs: 60000
    allowed: any
    summary: begin to drain node w1
done:
  - {}
  - { stdout: "node/w1 cordoned\n" }
  - { stdout: "node/w1 already cordoned\npod/web evicted\nnode/w1 drained\n" }
result: { unschedulable: true, cordoned: true, evicted: [shop/web, default/lonely] }
