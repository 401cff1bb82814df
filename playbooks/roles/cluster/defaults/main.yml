# Settings that all roles share. Override them in the inventory. docs/guide/running-settings.md explains what a change does to a
# running cluster.

# The name that confirms changes that cannot be undone.
cluster_name: "{{ inventory_file | basename | splitext | first }}"
# The folder of its snapshots on this machine. Each cluster has its own: old snapshots are removed there.
snapshots: "{{ inventory_dir }}/snapshots/{{ cluster_name }}"

# static_pod: a static pod on every node. service: haproxy under systemd on every node.
# external: haproxy on hosts of their own, the group "balancers". kube_vip: an address that the control planes share.
lb_placement: static_pod
lb_port: 16443
lb_image: docker.io/library/haproxy:lts
api_port: 6443

# The node's own address, which the other nodes use.
node_address: "{{ ansible_host | default(inventory_hostname) }}"

# The addresses of the Node, such as "10.0.0.11,fd00::11" in a cluster with IPv4 and IPv6. If empty, it is "node_address" if
# the host has that IP address; otherwise kubelet uses the address of the default route.
node_ips: ""

# The name of the Node.
node_name: "{{ inventory_hostname | lower }}"

# All control planes of the inventory, regardless of --limit, because every balancer must list all of them. Those in the group
# "retiring" are left out.
control_plane_names: "{{ groups['control_plane'] | difference(groups['retiring'] | default([])) }}"
control_plane_addresses: "{{ control_plane_names | map('extract', address_of) | list }}"
# The address of each control plane by its name, including those in "retiring". Defaults of roles are not visible for other
# hosts, so this repeats the default of "node_address".
address_of: "{{ dict(groups['control_plane'] | zip(address_words.split())) }}"
address_words: "{% for name in groups['control_plane'] %}{{ hostvars[name].node_address | default(hostvars[name].ansible_host | default(name)) }} {% endfor %}"
lb_servers: "{{ dict(control_plane_names | zip(control_plane_addresses)) | dict2items(key_name='name', value_name='address') | map('combine', {'port': api_port}) | list }}"

# The address of kube-vip, and an optional name for it in /etc/hosts.
vip_address: ""
vip_name: ""
vip_interface: eth0

# Nodes that are switched off for a while, by name: w3, or [w3, w4]. Maintenance skips them if they are unreachable.
allow_unknown: []
unknown_nodes: "{{ [allow_unknown] | flatten | map('split', ',') | flatten }}"
# Excludes them from the hosts of a play: ":!w3:!w4".
without_unknown: "{{ ([''] + unknown_nodes) | join(':!') }}"

# Seconds that the clock of a host may differ from this machine's.
clock_seconds: 60

# Whether a balancer runs on this host.
runs_balancer: "{{ runs_balancer_by_placement[lb_placement] }}"
runs_balancer_by_placement:
  static_pod: "{{ inventory_hostname not in groups['balancers'] | default([]) }}"
  service: "{{ inventory_hostname not in groups['balancers'] | default([]) }}"
  external: "{{ inventory_hostname in groups['balancers'] | default([]) }}"
  kube_vip: false

# The API endpoint of every node. Choose it before you create the cluster, since it is part of the API servers' certificates.
control_plane_endpoint: "{{ endpoints_by_placement[lb_placement] }}"
endpoints_by_placement:
  static_pod: "127.0.0.1:{{ lb_port }}"
  service: "127.0.0.1:{{ lb_port }}"
  external: "{% for name in (groups['balancers'] | default([]))[:1] %}{{ hostvars[name].node_address | default(hostvars[name].ansible_host | default(name)) | ansible.utils.ipwrap }}{% endfor %}:{{ lb_port }}"
  kube_vip: "{{ vip_name or vip_address | ansible.utils.ipwrap }}:{{ api_port }}"

kubernetes_version: v1.34.9
# Whether hlb installs the Kubernetes packages and their repository.
kubernetes_packages: true
# The addresses of pods and services. With IPv4 and IPv6, both have two ranges, such as "10.244.0.0/16,fd00:10:244::/56".
pod_subnet: "{{ 'fd00:10:244::/56' if ':' in address_words else '10.244.0.0/16' }}"
service_subnet: "{{ 'fd00:10:96::/112' if ':' in address_words else '10.96.0.0/12' }}"
# "systemd" everywhere but on hosts whose cgroups systemd does not own (the nspawn lab with cgroup v1).
cgroup_driver: systemd
# Off where the root file system is an overlay, as in the lab.
local_storage_isolation: true
# Turn it off only if the network plugin replaces kube-proxy, as Cilium can.
kube_proxy: true
# Fields of a KubeProxyConfiguration, such as {mode: nftables}: https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/
kube_proxy_config: {}
kubeadm_skip_phases: []
# By name; "all" is refused.
ignore_preflight_errors: []
# The encryption configuration that rotate-encryption-key.yml writes. Its directory must contain no other files.
encryption_file: /etc/kubernetes/enc/config.yaml
