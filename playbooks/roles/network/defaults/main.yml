# docs/guide/network.md explains these settings.

# bridge: the standard CNI plugins and routes, for nodes on one network. none: you install a plugin yourself.
# Anything else is the manifest of a plugin, such as Cilium, Calico or flannel: a URL that the control planes reach, or a file,
# whose path begins at the inventory.
network_plugin: bridge
# Images as tar files, for nodes that reach no registry. Their paths begin at the inventory, too.
network_plugin_images: []
# Seconds until every node has to be ready.
network_seconds: 600
# The image of the pods that prove the network at the end of bootstrap.yml: any busybox. Empty: no proof.
network_proof_image: registry.k8s.io/e2e-test-images/busybox:1.36.1-1
# Seconds for these pods to start, and again for them to get their answers.
network_proof_seconds: 90
