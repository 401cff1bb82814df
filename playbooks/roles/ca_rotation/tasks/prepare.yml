- name: Make the new CA
  cluster_ca:
    state: generated
  when: inventory_hostname == ca_rotation_plan.holder

- name: Read both CAs and the new key
  slurp:
    src: "{{ ca_rotation_found.folder }}/{{ item }}"
  loop: [old.crt, new.key, new.crt]
  delegate_to: "{{ ca_rotation_plan.holder }}"
  run_once: true
  register: ca_rotation_files
  no_log: true

- name: Create the folder of the rotation
  file:
    path: "{{ ca_rotation_found.folder }}"
    state: directory
    mode: "0700"

# new.crt comes last, because it marks a host that has all files.
- name: Write both CAs, and the new key on control planes
  copy:
    dest: "{{ ca_rotation_found.folder }}/{{ item.item }}"
    content: "{{ item.content | b64decode }}"
    mode: "0600"
  loop: "{{ ca_rotation_files.results }}"
  when: hlb_node.is_control_plane or item.item != 'new.key'
  no_log: true

# "hlb plan" and "hlb apply" continue a rotation without the operator's variables.
- name: Note the namespaces whose pods stay
  copy:
    dest: "{{ ca_rotation_found.folder }}/keep_pods_in.json"
    content: "{{ keep_pods_in | to_json }}\n"
    mode: "0600"
    force: "{{ keep_pods_in | length > 0 }}"
  when: hlb_node.is_control_plane
