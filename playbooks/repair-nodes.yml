# yaml-language-server: $schema=../schemas/playbook.json
# Repairs the hosts that "hlb plan" lists with this playbook, and leaves all others alone.
#
#   hlb play repair-nodes.yml -i inventory
#
# It starts containerd, kubelet or a balancer, makes lost certificates and kubeconfigs again, lets a worker's Node follow its new
# address, and rewrites the broken file of a component and the lost objects of kubeadm. It has no guards, since it touches only
# what does not work.
#
# One fault of a host may hide the next, so run "hlb plan" again afterwards.

- operation:
    danger: safe
    during_upgrade: true
    despite: [all]

- name: Repair the hosts
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  tasks:
    - name: Repair the host
      include_role:
        name: repair
      vars:
        repair_parts: "{{ hlb_survey.repairs[inventory_hostname] }}"
      when: inventory_hostname in hlb_survey.repairs
