- name: Create the folder of the rotation
  file:
    path: "{{ ca_rotation_found.folder }}"
    state: directory
    mode: "0700"

# Once the new CA exists, a run continues without a question and without the operator's variables. So this comes first.
- name: Remember the namespaces whose pods stay
  when: hlb_node.is_control_plane
  block:
    - name: Begin the list of namespaces
      copy:
        dest: "{{ ca_rotation_found.folder }}/keep_pods_in"
        content: ""
        mode: "0600"
        force: "{{ ca_rotation_plan.begins }}"

    - name: Add the namespaces of this run
      lineinfile:
        path: "{{ ca_rotation_found.folder }}/keep_pods_in"
        line: "{{ [keep_pods_in] | flatten | join(' ') | replace(',', ' ') }}"
      when: keep_pods_in | length > 0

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

# new.crt comes last, because it marks a host that has all files.
- name: Write both CAs, and the new key on control planes
  copy:
    dest: "{{ ca_rotation_found.folder }}/{{ item.item }}"
    content: "{{ item.content | b64decode }}"
    mode: "0600"
  loop: "{{ ca_rotation_files.results }}"
  when: hlb_node.is_control_plane or item.item != 'new.key'
  no_log: true
