# yaml-language-server: $schema=../schemas/inventory.json
# A cluster of three control planes and two workers. Copy this file and put your own hosts in.
#
#   hlb inventory -i inventory/mine.yml --graph           what hlb sees
#   hlb doc settings                                      all settings, with their defaults
#   hlb play bootstrap.yml -i inventory/mine.yml
#
# Variables of one group or host may also stand in files beside this one: group_vars/workers.yml, host_vars/cp1.yml.
# Encrypt what is secret with Ansible Vault, a whole file or one value (!vault).

control_plane:
  hosts:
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

    cluster_name: example
    kubernetes_version: v1.36.3
    containerd_version: 2.3.4
    # Choose this before the first run: the endpoint is in the certificates of the API servers.
    lb_placement: static_pod
