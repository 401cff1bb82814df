why: otherwise hlb plan would list bootstrap.yml for ever
params: {}
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - { ask: { kind: file, path: /usr/sbin/needrestart }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: write-file
    path: /etc/needrestart/conf.d/zz-hlb.conf
    content: |
      # Written by hlb. needrestart lists these services, and patch-nodes.yml restarts them one node at a time.
      $nrconf{override_rc}{qr(^containerd\.service)} = 0;
      $nrconf{override_rc}{qr(^kubelet\.service)} = 0;
      $nrconf{override_rc}{qr(^haproxy-apiserver-lb\.service)} = 0;
    mode: "0644"
