# Installs the API balancer of a host. It runs on all hosts at once and without a guard, so it never replaces the balancer of a
# node that has joined. migrate-balancers.yml does that, node by node.
- name: Check whether the host has joined the cluster
  stat:
    path: /etc/kubernetes/kubelet.conf
  register: balancer_kubeconfig

- name: Install the balancer
  import_tasks: install.yml
  vars:
    # Before the host joins, there may be no API server yet, and nothing uses the balancer.
    balancer_min_up: "{{ 1 if balancer_kubeconfig.stat.exists else 0 }}"
    balancer_replace: "{{ not balancer_kubeconfig.stat.exists }}"
