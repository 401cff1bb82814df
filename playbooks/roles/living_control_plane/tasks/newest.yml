- name: Read the data of etcd, which has no quorum
  etcd_data: {}
  register: living_control_plane_data
  when: hlb_node.is_control_plane and living_control_plane_answer is reachable

- name: Record its revision
  set_fact:
    living_control_plane_own:
      name: "{{ inventory_hostname }}"
      revision: "{{ living_control_plane_data.revision.value | default(0) }}"

- name: Choose the control plane with the newest data
  set_fact:
    living_control_plane: "{{ living_control_plane_all | selectattr('revision') | sort(attribute='revision') | map(attribute='name') | last | default('') }}"
  vars:
    living_control_plane_all: "{{ ansible_play_hosts | map('extract', hostvars, 'living_control_plane_own') | list }}"
  run_once: true
