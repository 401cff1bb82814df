# yaml-language-server: $schema=../schemas/playbook.json
# Repairs the hosts that "hlb plan" lists with this playbook, and leaves all others alone.
#
#   hlb play repair-nodes.yml -i inventory
#
# It starts containerd, kubelet or a balancer, replaces an expired certificate of kubelet, and rewrites the broken file of a
# kubelet, an API server, a controller manager or a scheduler. It has no guards, since it touches only what does not work.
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
