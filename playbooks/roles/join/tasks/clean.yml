# Prepares the next attempt on a host whose "kubeadm init" or "join" has not finished. Data of etcd always stays.
- name: Clean up after an unfinished kubeadm
  kubeadm_attempt:
    state: cleaned

- name: Read again what the host has of a cluster
  import_tasks: read.yml
