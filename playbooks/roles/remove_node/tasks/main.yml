# Takes a host out of the cluster.
- name: Look up the Node of the host
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"
  check_mode: true
  changed_when: false
  register: remove_node_object

- name: Drain the node
  when: remove_node_object.exists and not remove_node_is_gone
  vars:
    maintenance_afterwards: removed
  block:
    - name: Evict the pods
      import_role:
        name: maintenance
        tasks_from: evict

    - name: Wait for their replacements
      import_role:
        name: maintenance
        tasks_from: settle

# The address must move before the API server of the host stops.
- name: Move the shared address to another control plane
  import_role:
    name: kube_vip
    tasks_from: yield
  vars:
    kube_vip_returns: false
  when: hlb_cluster.lb_placement == 'kube_vip' and hlb_node.is_control_plane and not remove_node_is_gone

# It leaves the Service "kubernetes" as it ends, which it cannot do without its member of etcd.
- name: Stop the API server
  static_pod:
    name: kube-apiserver
    state: absent
  when: hlb_node.is_control_plane and not remove_node_is_gone

- name: Remove the member of the host from etcd
  etcd_member:
    member: "{{ hlb_node.node_address }}"
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"
  when: hlb_node.is_control_plane

# Before the reset, after which "hlb apply" would take the host for a new one.
- name: Record the removal on the host
  copy:
    dest: /var/lib/hlb/removed
    content: "{{ hlb_cluster.cluster_name }}\n"
    mode: "0600"
  when: not remove_node_is_gone

- name: Reset the host
  include_tasks: reset.yml
  when: not remove_node_is_gone

- name: Delete the Node
  kube_node:
    name: "{{ hlb_node.node_name }}"
    state: absent
  delegate_to: "{{ hlb_survey.contact }}"

- name: List the data that restores have left
  import_role:
    name: backup
    tasks_from: kept
  when: hlb_node.is_control_plane and not remove_node_is_gone

- name: Show the next step
  debug:
    msg: "{{ inventory_hostname }} has left the cluster. Delete it from the inventory"
  when: not ansible_check_mode
