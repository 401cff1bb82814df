# Resets a host. Remove its member from etcd first, or etcd may lose its quorum.
- name: Remove the timer for backups
  backup_schedule:
    state: absent
  diff: false

- name: Run kubeadm reset
  kubeadm_reset: {}

# A new cluster would encrypt with these keys. Plain snapshots and the previous data of etcd may still need them.
- name: Move hlb's encryption keys aside
  command:
    argv: [mv, --, "{{ hlb_cluster.encryption_file }}", "/var/lib/hlb/encryption-keys.before-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}.yaml"]
    removes: "{{ hlb_cluster.encryption_file }}"
  disrupts: nothing
  when: hlb_node.is_control_plane and hlb_cluster.encrypt_secrets

- name: Remove the pod network
  import_role:
    name: network
    tasks_from: remove

- name: Remove the shared address
  import_role:
    name: kube_vip
    tasks_from: remove_address
  when: hlb_cluster.lb_placement == 'kube_vip'

- name: Look for the balancer's service
  stat:
    path: /etc/systemd/system/haproxy-apiserver-lb.service
  register: remove_node_service

- name: Stop the balancer's service
  systemd:
    name: haproxy-apiserver-lb
    state: stopped
    enabled: false
  when: remove_node_service.stat.exists

- name: Remove the files of the balancer
  file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/haproxy-apiserver-lb.service
    - /etc/haproxy-apiserver-lb
    - /etc/kubernetes/haproxy
    - /etc/tmpfiles.d/haproxy-apiserver-lb.conf

- name: Forget an earlier removal, so that the host can join a new cluster
  file:
    path: /var/lib/hlb/removed
    state: absent
  when: "'leaving' not in group_names"
