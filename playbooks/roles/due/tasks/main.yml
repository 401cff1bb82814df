- name: Check whether the host has joined the cluster
  kubeadm_info:
    advertise_address: "{{ node_address }}"
    api_port: "{{ api_port }}"
    endpoint: "{{ control_plane_endpoint }}"
  register: kubeadm_node
  ignore_unreachable: true

- name: Skip a node that is known to be switched off
  meta: end_host
  when: kubeadm_node is unreachable and inventory_hostname in unknown_nodes and not is_control_plane

# Workers first, since remove-control-plane.yml needs all other hosts of the inventory to answer.
- name: Report an unreachable worker
  due:
    kind: broken
    reason: "{{ no_answer }}{{ if_switched_off if is_node else '' }}"
    playbook: "{{ 'remove-worker.yml' if is_node else omit }}"
    vars: "{{ {'node': inventory_hostname, 'gone': true} if is_node else {} }}"
  when: kubeadm_node is unreachable and not is_control_plane

- name: Report an unreachable control plane
  due:
    kind: broken
    reason: "{{ no_answer }}"
    playbook: remove-control-plane.yml
    vars: {node: "{{ inventory_hostname }}", gone: true}
  when: kubeadm_node is unreachable and is_control_plane

- name: Skip unreachable hosts
  meta: end_host
  when: kubeadm_node is unreachable

# With a wrong clock, certificates seem to have expired, and renewing them does not help.
- name: Read the clock
  import_role:
    name: cluster
    tasks_from: clock

- name: Report a clock that is off
  due:
    kind: broken
    reason: its clock is {{ clock_difference }}, and certificates and etcd depend on it
    command: hlb doctor
  when: clock_is_off

- name: Skip the other checks of a host with a wrong clock
  meta: end_host
  when: clock_is_off

- name: Report a host that has not joined
  due:
    playbook: "{{ 'bootstrap.yml' if members == [] else 'add-control-plane.yml' if inventory_hostname in groups['control_plane'] else 'add-worker.yml' }}"
    reason: it does not belong to the cluster yet
  when: is_node and not kubeadm_node.joined

- name: Skip hosts that have not joined
  meta: end_host
  when: is_node and not kubeadm_node.joined

# The playbooks would look for the balancers where there are none.
- name: Report a cluster at another address
  due:
    kind: broken
    reason: it reaches the cluster at {{ kubeadm_node.endpoint }}, and the inventory says {{ control_plane_endpoint }}. Set "lb_placement" and the addresses to what runs, as another address needs a new cluster
  when: endpoint_differs and not balancer_moves

- name: Skip the other checks of a host at another address
  meta: end_host
  when: endpoint_differs and not balancer_moves

- name: List the members of etcd if the API server is not ready
  etcd_member: {}
  delegate_to: "{{ speakers | first }}"
  register: due_members
  failed_when: false
  when: is_control_plane and not kubeadm_node.api_ready and speakers | length > 0

- name: Report a control plane that has left etcd
  due:
    kind: broken
    playbook: remove-control-plane.yml
    vars: {node: "{{ inventory_hostname }}"}
    reason: its member has left etcd, so somebody has begun to take it out of the cluster. Finish that; add-control-plane.yml joins it again
  when: has_left_etcd

- name: Skip control planes that have left etcd
  meta: end_host
  when: has_left_etcd

- name: Read the certificates if the API server is not ready
  kubeadm_certs: {}
  register: certs
  when: is_control_plane and not kubeadm_node.api_ready

- name: Report certificates that have expired
  due:
    kind: broken
    playbook: renew-certificates.yml
    reason: its API server is not ready, and its certificates have expired
  when: is_control_plane and not kubeadm_node.api_ready and certs.days < 0

- name: Report an API server that is not ready
  due:
    kind: broken
    playbook: restart-control-plane.yml
    reason: "its API server is not ready: {{ kubeadm_node.problem }}"
  when: is_control_plane and not kubeadm_node.api_ready and certs.days >= 0

- name: Check whether kubelet runs
  uri:
    url: http://127.0.0.1:10248/healthz
  register: kubelet
  failed_when: false
  when: is_node

- name: Report a kubelet that does not run
  due:
    kind: broken
    reason: 'its kubelet does not run. Start it there with "systemctl start kubelet", or see why it stopped with "journalctl -u kubelet"'
  when: is_node and kubelet.status != 200

- name: Skip nodes whose kubelet or API server does not work
  meta: end_host
  when: is_node and (speakers == [] or kubelet.status != 200 or is_control_plane and not kubeadm_node.api_ready)

- name: Look up the Node of the host
  kube_node:
    name: "{{ node_name }}"
  delegate_to: "{{ speakers | first }}"
  register: upgrade_node
  failed_when: false
  when: is_node

- name: Report a deleted Node
  due:
    kind: broken
    reason: '{{ upgrade_node.msg }}. Restart kubelet there, which makes it again: "systemctl restart kubelet"'
  when: is_node and upgrade_node.exists is not defined

- name: Skip hosts without a Node
  meta: end_host
  when: is_node and upgrade_node.exists is not defined

# With an outdated inventory, update-backends.yml would remove a working control plane from every balancer.
- name: List the members of etcd
  etcd_member: {}
  register: due_etcd
  failed_when: false
  when: inventory_hostname == speakers | first | default('')

- name: Report members of etcd that are not in the inventory
  due:
    kind: broken
    reason: 'etcd has members that are not in the group "control_plane": {{ others | join(", ") }}. If your inventory is out of date, put them in; if their machines are gone, put them in and run remove-control-plane.yml'
  when: inventory_hostname == speakers | first | default('') and others | length > 0
  vars:
    others: "{{ due_etcd.members | default([]) | map(attribute='addresses') | flatten | difference(address_words.split() | map('ansible.utils.ipaddr') | list) }}"

- name: Find components that are older than their certificates
  import_role:
    name: maintenance
    tasks_from: restart-due.yml
  when: is_control_plane

- name: Compare the versions with the inventory
  import_role:
    name: maintenance
    tasks_from: upgrade-due.yml
  vars:
    speaking_control_plane: "{{ speakers | first }}"
  when: is_node

- name: Check whether packages require a reboot
  import_role:
    name: maintenance
    tasks_from: reboot-due.yml
  when: is_node

- name: Look for the pod that announces the shared address
  stat:
    path: /etc/kubernetes/manifests/kube-vip.yaml
  register: due_kube_vip
  when: lb_placement == 'kube_vip' and is_control_plane

# After an interrupted migration, or with a new value in the inventory. The other checks of the balancer would fail then.
- name: Report a balancer that must be migrated
  due:
    playbook: migrate-balancers.yml
    reason: "its balancer runs {{ 'at ' ~ kubeadm_node.endpoint if endpoint_differs else 'as ' ~ kubeadm_node.balancer }}, and the inventory says {{ control_plane_endpoint ~ ' (lb_port)' if endpoint_differs else lb_placement ~ ' (lb_placement)' }}"
  when: balancer_moves

# These checks must be the last ones: they simulate a change of the balancer, after which the state of the host is uncertain.
- name: Compare the balancer with the inventory
  import_role:
    name: balancer
    tasks_from: config
  when: runs_balancer and not balancer_moves

- name: Find API servers that are drained in the balancer
  haproxy_server:
    server: "{{ item.name }}"
    state: ready
    placement: "{{ lb_placement }}"
  loop: "{{ lb_servers | selectattr('name', 'in', speakers) | list }}"
  register: out_of_use
  when: runs_balancer and not balancer_moves and balancer_config is not changed

- name: Compare kube-vip with the inventory
  import_role:
    name: kube_vip
  when: lb_placement == 'kube_vip' and is_control_plane and due_kube_vip.stat.exists

- name: Report a kube-vip that differs from the inventory
  due:
    playbook: bootstrap.yml
    reason: its kube-vip has other settings than the inventory, or is of another version of hlb
  when: kube_vip_pod is changed

- name: Report a balancer that differs from the inventory
  due:
    playbook: update-backends.yml
    reason: its balancer has other API servers than the inventory, or other settings
  when: runs_balancer and balancer_config is changed

- name: Report what an interrupted run left out of service
  due:
    playbook: return-to-service.yml
    reason: "{{ left | join(' and ') }}"
  when: left | length > 0
  vars:
    left: "{{ (['hlb has left it cordoned'] if is_node and upgrade_node.own else []) + (['kube-vip does not run there'] if lb_placement == 'kube_vip' and is_control_plane and not due_kube_vip.stat.exists else []) + (['its balancer sends nothing to an API server that is ready, see \"hlb status\"'] if out_of_use is changed else []) }}"

- name: Report certificates that expire soon
  due:
    playbook: renew-certificates.yml
    reason: "certificates expire in {{ certs.days }} days"
  when: is_control_plane and certs.days <= renew_within | int

- name: Report components that use old certificates
  due:
    playbook: restart-control-plane.yml
    reason: "{{ restart.results | selectattr('due') | map(attribute='item') | join(', ') }} not restarted since a certificate changed"
  when: is_control_plane and certs.days > renew_within | int and restart.results | selectattr('due') | length > 0

- name: Report a pending upgrade
  due:
    playbook: upgrade.yml
    reason: "{{ kubernetes_version }} is wanted, and its kubelet is {{ upgrade_node.version }}"
  when: is_node and upgrade_due and not inventory_is_older

- name: Report an inventory that is older than the cluster
  due:
    kind: optional
    reason: the cluster is {{ upgrade.cluster_version }} already, and the inventory says {{ kubernetes_version }}, which new nodes would get
    command: "set kubernetes_version: {{ upgrade.cluster_version }} in the inventory"
  when: is_node and inventory_is_older

- name: Report a pending reboot
  due:
    kind: optional
    playbook: reboot-nodes.yml
    reason: its packages ask for a reboot
  when: is_node and reboot_required.stat.exists
