params:
  folder: /offline
  selection:
    problems: []
    files: []
    images:
      - { name: "registry.k8s.io/pause:3.10", path: images/amd64/pause.tar, sha256: 6210c0bf05396716df932f0729df69de0533933e5ad9871fd07b61811c4c28df }
    held_images: ["registry.k8s.io/pause:3.10"]
inputs:
  - { need: { kind: file, src: /offline/images/amd64/pause.tar }, input: { content: pause } }
host:
  - ask: { kind: command, argv: [ctr, --namespace=k8s.io, images, list] }
    fact:
      stdout: |
        REF TYPE DIGEST SIZE PLATFORMS LABELS
        registry.k8s.io/pause:3.10 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 -
changes:
  - { kind: write-file, path: /var/lib/hlb/offline/image.tar, content: pause, mode: "0600" }
  - { kind: run, argv: [ctr, --namespace=k8s.io, images, import, /var/lib/hlb/offline/image.tar], summary: "import registry.k8s.io/pause:3.10", timeoutMs: 900000, touches: [images] }
  - { kind: remove, path: /var/lib/hlb/offline/image.tar }
later:
  - changes:
      - { kind: run, argv: [ctr, --namespace=k8s.io, images, label, "registry.k8s.io/pause:3.10", io.cri-containerd.pinned=pinned, hlb.archive=6210c0bf05396716df932f0729df69de0533933e5ad9871fd07b61811c4c28df], summary: "pin registry.k8s.io/pause:3.10", timeoutMs: 900000, touches: [images] }
  - host:
      - ask: { kind: command, argv: [ctr, --namespace=k8s.io, images, list] }
        fact:
          stdout: |
            REF TYPE DIGEST SIZE PLATFORMS LABELS
            registry.k8s.io/pause:3.10 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 hlb.archive=6210c0bf05396716df932f0729df69de0533933e5ad9871fd07b61811c4c28df,io.cri-containerd.image=managed,io.cri-containerd.pinned=pinned
