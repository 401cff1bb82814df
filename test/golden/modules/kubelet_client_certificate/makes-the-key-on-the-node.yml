params: { state: requested, node_name: w1 }
host:
  - { ask: { kind: file, path: /etc/kubernetes/kubelet.conf }, fact: { exists: true } }
changes:
  - kind: run
    shell: |-
      set -e; umask 077
      mkdir -p /var/lib/kubelet/pki
      openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /var/lib/kubelet/pki/hlb-next.key -subj '/O=system:nodes/CN=system:node:w1'
    summary: make a key for the kubelet of w1
    timeoutMs: 60000
