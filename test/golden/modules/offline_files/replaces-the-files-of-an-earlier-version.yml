params:
  folder: /offline
  selection:
    problems: []
    files:
      - { path: packages/debian-12-amd64/v1.34.3/Packages, dest: packages/Packages, sha256: 1bc04b5291c26a46d918139138b992d2de976d6851d0893b0476b85bfbdfc6e6 }
      - { path: packages/debian-12-amd64/v1.34.3/socat.deb, dest: packages/socat.deb, sha256: b45af0d098bbc129ac433816878eb0a88f972b81de30be61886e792a6c56f074 }
    images: []
    held_images: []
inputs:
  - { need: { kind: file, src: /offline/packages/debian-12-amd64/v1.34.3/Packages }, input: { content: index } }
  - { need: { kind: file, src: /offline/packages/debian-12-amd64/v1.34.3/socat.deb }, input: { content: socat } }
host:
  - ask: { kind: directory, path: /var/lib/hlb/offline }
    fact:
      entries:
        - { path: packages, type: directory }
        - { path: packages/socat.deb, content: socat }
        - { path: packages/Packages, content: earlier }
        - { path: packages/kubeadm_1.33.4.deb, content: old }
changes:
  - { kind: remove, path: /var/lib/hlb/offline/packages/kubeadm_1.33.4.deb }
later:
  - changes:
      - { kind: write-file, path: /var/lib/hlb/offline/packages/Packages, content: index, mode: "0644" }
