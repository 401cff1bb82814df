# yaml-language-server: $schema=../schemas/playbook.json
# Deletes a whole cluster: removes its data, certificates and balancers from every host. This cannot be undone.
#
#   hlb play reset.yml -i inventory                      asks for the cluster's name
#   hlb play reset.yml -i inventory --yes
#
# Its name is "cluster_name", or the name of the inventory's file. The hosts keep their packages, so that bootstrap.yml can
# create a new cluster. After an interrupted run, run it again.

- operation:
    danger: irreversible
    warning: Every host of the inventory loses the cluster and its data.
    during_upgrade: true
    hosts: all
    despite: [all]
    surveys: control_plane
    needs_stacked_etcd: true

- name: Check that every host answers
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  any_errors_fatal: true
  tasks:
    - name: Ping every host
      ping:

- name: Reset the workers and the hosts that run only a balancer
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}:!control_plane"
  tasks:
    - name: Reset the host
      import_role:
        name: remove_node
        tasks_from: reset

# The members leave etcd one after another, as kubeadm does it. The last one only deletes its data.
- name: Reset the control planes
  hosts: control_plane
  serial: 1
  tasks:
    - name: Reset the host
      import_role:
        name: remove_node
        tasks_from: reset

    - name: List the data that restores have left
      import_role:
        name: backup
        tasks_from: kept

# Otherwise "hlb plan" would take the empty hosts for the loss of the cluster. A read-only project must not fail the reset.
- name: Note in the project that the cluster has ended
  hosts: control_plane
  tasks:
    - name: Note that the next cluster is a new one
      cluster_backup:
        state: announced
      run_once: true
      ignore_errors: true
