params: { name: haproxy-apiserver-lb, state: pinned }
host:
  - { ask: { kind: file, path: /var/lib/kubelet/config.yaml }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: true, mode: "0600", content: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: haproxy-apiserver-lb\n" } }
  - { ask: { kind: command }, fact: { stdout: "" } }
  - { ask: { kind: unit }, fact: { activeState: active } }
  - { ask: { kind: containers }, fact: { containers: [], sandboxes: [{ id: s1, pod: haproxy-apiserver-lb-w1, namespace: kube-system, uid: 5f0c2a9e, ready: true }] } }
disrupts: []
changes:
  - kind: write-file
    path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml
    content: |
      apiVersion: v1
      kind: Pod
      metadata:
        uid: "5f0c2a9e" # hlb: with this UID, a kubelet of another version keeps the pod
        name: haproxy-apiserver-lb
    mode: "0600"
