# yaml-language-server: $schema=../schemas/playbook.json
# Repairs the hosts that "hlb plan" lists with this playbook, and leaves all others alone.
#
#   hlb play repair-nodes.yml -i inventory
#
# It starts containerd, kubelet or a balancer, replaces an expired certificate of kubelet, and writes the broken manifest of an
# API server, a controller manager or a scheduler again. It has no guards, since it touches only what does not work.
#
# One fault of a host may hide the next, so run "hlb plan" again afterwards.

- operation:
    danger: safe

- name: Find what is broken
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  gather_facts: false
  check_mode: true
  tasks:
    - name: Apply the rules of "hlb plan"
      import_role:
        name: due
        tasks_from: health

    - name: Find the control planes that answer
      set_fact:
        repair_control_planes: >-
          {{ ansible_play_hosts | map('extract', hostvars, 'due_host') | selectattr('node.is_control_plane')
          | selectattr('state.joined', 'defined') | selectattr('state.joined') | map(attribute='node.name') | list }}
      run_once: true

- name: Repair the hosts
  hosts: "{{ hlb_cluster.patterns.nodes_and_balancers }}"
  gather_facts: false
  tasks:
    - name: Repair the host
      include_role:
        name: repair
      vars:
        repair_parts: "{{ due_found.repairs[inventory_hostname] }}"
        repair_signer: "{{ repair_control_planes | first | default(inventory_hostname) }}"
        repair_contact: "{{ due_contact }}"
      when: inventory_hostname in due_found.repairs
