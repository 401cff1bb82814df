- name: Publish only the new CA
  import_tasks: publish.yml
  when: inventory_hostname == ca_rotation_plan.holder

- name: Check that every API server refuses the old admin.conf
  cluster_ca:
    state: proven
  changed_when: false
  when: hlb_node.is_control_plane

- name: Remove the folder of the rotation from the other hosts
  file:
    path: "{{ ca_rotation_found.folder }}"
    state: absent
  when: not hlb_node.is_control_plane
