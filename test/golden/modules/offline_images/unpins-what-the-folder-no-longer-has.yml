params:
  folder: /offline
  selection:
    problems: []
    files: []
    images:
      - { name: "registry.k8s.io/pause:3.10", path: images/amd64/pause.tar, sha256: 6210c0bf05396716df932f0729df69de0533933e5ad9871fd07b61811c4c28df }
    held_images: ["registry.k8s.io/pause:3.10", "registry.k8s.io/etcd:3.6"]
inputs:
  - { need: { kind: file, src: /offline/images/amd64/pause.tar }, input: { content: pause } }
host:
  - ask: { kind: command, argv: [ctr, --namespace=k8s.io, images, list] }
    fact:
      stdout: |
        REF TYPE DIGEST SIZE PLATFORMS LABELS
        registry.k8s.io/pause:3.10 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 hlb.archive=6210c0bf05396716df932f0729df69de0533933e5ad9871fd07b61811c4c28df,io.cri-containerd.image=managed,io.cri-containerd.pinned=pinned
        registry.k8s.io/pause:3.9 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 hlb.archive=ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb,io.cri-containerd.image=managed,io.cri-containerd.pinned=pinned
        registry.k8s.io/etcd:3.5 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 hlb.archive=3e23e8160039594a33894f6564e1b1348bbd7a0088d42c4acb73eeaed59c009d,io.cri-containerd.image=managed,io.cri-containerd.pinned=pinned
        registry.k8s.io/etcd:3.6 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 hlb.archive=2e7d2c03a9507ae265ecf5b5356885a53393a2029d241394997265a1a25aefc6,io.cri-containerd.image=managed,io.cri-containerd.pinned=pinned
        example.org/own:1 application/vnd.oci.image.manifest.v1+json sha256:ee65 1.0 MiB linux/amd64 io.cri-containerd.pinned=pinned
changes:
  - { kind: run, argv: [ctr, --namespace=k8s.io, images, label, "registry.k8s.io/etcd:3.5", io.cri-containerd.pinned=, hlb.archive=], summary: "unpin registry.k8s.io/etcd:3.5", timeoutMs: 900000, touches: [images] }
