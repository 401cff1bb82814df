- name: Pull the image if it is missing
  container_image:
    names: "{{ hlb_cluster.lb_image }}"

- name: Test that haproxy of the image starts
  command:
    argv: [ctr, --address=/run/containerd/containerd.sock, --namespace=k8s.io, run, --rm, "{{ hlb_cluster.lb_image }}", hlb-image-test, haproxy, -v]
  changed_when: false
  disrupts: nothing

# An adopted node may lack it, since the package of kubelet no longer depends on it.
- name: Install socat for the socket of haproxy
  host_packages:
    names: [socat]
