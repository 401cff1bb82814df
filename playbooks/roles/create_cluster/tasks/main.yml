- name: Create the first key that encrypts the Secrets
  import_role:
    name: encryption
    tasks_from: first_key
  when: hlb_cluster.encrypt_secrets

- name: Write kubeadm's configuration
  template:
    src: kubeadm-config.yaml.j2
    dest: /etc/kubernetes/kubeadm-config.yaml
    mode: "0600"

- name: Resolve the shared name to this node until the shared address is announced
  lineinfile:
    path: /etc/hosts
    regexp: '\s{{ vip_name | regex_escape }}$'
    line: "{{ node_address }} {{ vip_name }}"
  when: lb_placement == 'kube_vip' and vip_name | length > 0

- name: Announce the shared address while the cluster is created
  import_role:
    name: kube_vip
  vars:
    kube_vip_kubeconfig: /etc/kubernetes/super-admin.conf
  when: lb_placement == 'kube_vip'

- name: Create the cluster
  kubeadm_init:
    config: /etc/kubernetes/kubeadm-config.yaml
    advertise_address: "{{ node_address }}"
    api_port: "{{ api_port }}"
    skip_phases: "{{ kubeadm_skip_phases | union([] if kube_proxy | bool else ['addon/kube-proxy']) }}"
    ignore_preflight_errors: "{{ ignore_preflight_errors }}"

- name: Record that the host has joined
  set_fact:
    membership_node: "{{ membership_node | combine({'belongs': true, 'joined': true, 'control_plane': true}) }}"
