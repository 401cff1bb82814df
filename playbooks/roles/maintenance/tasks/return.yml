# If the operation was not due, nothing in this run starts a stopped kubelet.
- name: Read the state of the kubelet service
  command: systemctl is-active kubelet
  register: kubelet_service
  failed_when: false
  changed_when: false
  disrupts: nothing
  when: not maintenance_is_due

- name: Check that kubelet is not stopped
  assert:
    that: kubelet_service.stdout not in ['inactive', 'failed']
    fail_msg: 'The kubelet of {{ inventory_hostname }} does not run. Start it there with "systemctl start kubelet", or see why it stopped with "journalctl -u kubelet"'
    quiet: true
  when: not maintenance_is_due

- name: Wait until the node is healthy
  import_tasks: healthy.yml

- name: Enable the API server in the balancer of every node
  haproxy_server:
    server: "{{ own_api_server.name }}"
    state: ready
    placement: "{{ lb_placement }}"
  delegate_to: "{{ item }}"
  loop: "{{ balancer_hosts }}"
  # An unreachable node must not keep the API server out of the other balancers.
  ignore_unreachable: true
  when: is_control_plane

- name: Look for kube-vip
  stat:
    path: /etc/kubernetes/manifests/kube-vip.yaml
  register: kube_vip_manifest
  when: lb_placement == 'kube_vip' and is_control_plane

# A running one stays as it is: return-to-service.yml visits all control planes at once, and only one of them may restart at a time.
- name: Start kube-vip
  import_role:
    name: kube_vip
  when: lb_placement == 'kube_vip' and is_control_plane and not kube_vip_manifest.stat.exists

- name: Wait until the node is ready, if it was before
  kube_wait:
    kind: node
    name: "{{ node_name }}"
    timeout: "{{ return_seconds }}"
  delegate_to: "{{ speaking_control_plane }}"
  when: maintenance_is_due and node_before.ready | default(false)

- name: Uncordon the node if hlb cordoned it
  kube_node:
    name: "{{ node_name }}"
    state: uncordoned
    only_own: true
  delegate_to: "{{ speaking_control_plane }}"
