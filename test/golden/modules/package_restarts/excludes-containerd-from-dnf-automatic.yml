params: {}
host:
  - { ask: { kind: file, path: /usr/bin/dnf }, fact: { exists: true } }
  - ask: { kind: file, path: /etc/dnf/automatic.conf }
    fact: { exists: true, content: "[commands]\napply_updates = yes\n\n[base]\ndebuglevel = 1\n" }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: write-file
    path: /etc/dnf/automatic.conf
    content: |
      [commands]
      apply_updates = yes

      [base]
      excludepkgs=containerd,containerd.io,kubelet,kubeadm,kubectl
      debuglevel = 1
    follow: true
