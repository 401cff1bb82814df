# yaml-language-server: $schema=../schemas/inventory.json
# A cluster of three control planes and two workers. Copy this file and put your own hosts in.
#
#   hlb inventory -i inventory/mine.yml --graph           what hlb sees
#   hlb inventory -i inventory/mine.yml --host cp1        the variables of one host
#   hlb play playbooks/bootstrap.yml -i inventory/mine.yml
#
# Variables of one group or host may also stand in files beside this one: group_vars/workers.yml, host_vars/cp1.yml.
# Encrypt what is secret with Ansible Vault, a whole file or one value (!vault).

control_plane:
  hosts:
    # kubeadm names a node after its host: where the name here is another one, say node_name. ansible_host is where ssh
    # reaches it, and, unless node_address says otherwise, where the other nodes do: control planes need an IP address.
    cp1: { ansible_host: 192.0.2.11 }
    cp2: { ansible_host: 192.0.2.12 }
    cp3: { ansible_host: 192.0.2.13 }
    # With ssh on one network and the cluster on another:
    #   cp1: {ansible_host: 192.0.2.11, node_address: 10.0.0.11}

workers:
  hosts:
    # Many alike in one line: worker[01:20].example.org
    worker1: { ansible_host: 192.0.2.21 }
    worker2: { ansible_host: 192.0.2.22 }

# Hosts that do nothing but balance, for lb_placement: external.
balancers:
  hosts:
    # lb1: {ansible_host: 192.0.2.31}

all:
  vars:
    # How the hosts are reached. What is not said here comes from ~/.ssh/config.
    ansible_user: admin
    ansible_become: true
    # ansible_ssh_private_key_file: ~/.ssh/id_ed25519

    # Where the balancer before the API servers runs. Choose before the first run: the address is in their certificates.
    #   static_pod   a static pod on every node (nodes reach 127.0.0.1:16443)
    #   service      haproxy under systemd on every node (the same address)
    #   external     haproxy on the hosts of the group "balancers"
    #   kube_vip     an address that the control planes share; it needs vip_address
    lb_placement: static_pod
    lb_port: 16443
    # vip_address: 192.0.2.10
    # vip_interface: eth0

    kubernetes_version: v1.34.9
    # pod_subnet: 10.244.0.0/16
    # The pod network (docs/guide/network.md):
    #   bridge        the standard CNI plugins and routes; all nodes must be on one network
    #   calico.yaml   the manifest of another plugin: a URL, or a file beside this one
    #   none          you install one yourself
    network_plugin: bridge
    # network_plugin_images: [calico.tar]
    # Only if the plugin replaces kube-proxy:
    # kube_proxy: false
