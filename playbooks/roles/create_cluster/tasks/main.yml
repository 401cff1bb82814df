- name: Create the first key that encrypts the Secrets
  import_role:
    name: encryption
    tasks_from: first_key
  when: hlb_cluster.encrypt_secrets and not create_cluster_restores

- name: Write kubeadm's configuration, with its files and patches
  import_role:
    name: settings
    tasks_from: stage

- name: Resolve the shared name to this node until the shared address is announced
  lineinfile:
    path: /etc/hosts
    regexp: '\s{{ hlb_cluster.vip_name | regex_escape }}$'
    line: "{{ hlb_node.node_address }} {{ hlb_cluster.vip_name }}"
  when: hlb_cluster.lb_placement == 'kube_vip' and hlb_cluster.vip_name | length > 0

- name: Announce the shared address while the cluster is created
  import_role:
    name: kube_vip
  vars:
    kube_vip_kubeconfig: /etc/kubernetes/super-admin.conf
  when: hlb_cluster.lb_placement == 'kube_vip'

- name: Create the cluster
  kubeadm_init:
    config: "{{ settings_staged.config }}"
    advertise_address: "{{ hlb_node.node_address }}"
    api_port: "{{ hlb_cluster.api_port }}"
    skip_phases: "{{ hlb_cluster.kubeadm_skip_phases + create_cluster_skipped }}"
    ignore_preflight_errors: "{{ hlb_cluster.ignore_preflight_errors + create_cluster_ignored }}"

- name: Record the settings of the node and of the cluster
  import_role:
    name: settings
    tasks_from: record
  when: not ansible_check_mode and not create_cluster_restores
