# "repair_parts" lists what is broken on this host.
- name: Start containerd
  systemd:
    name: containerd
    state: started
  when: "'containerd' in repair_parts"

- name: Make missing and damaged certificates and kubeconfigs again
  kubeadm_credentials: {}
  when: "'credentials' in repair_parts"

- name: Tie kubelet to the address and the name of its Node
  kubelet_flags: {}
  when: "'kubelet_flags' in repair_parts"

- name: Replace the certificate of kubelet
  import_tasks: kubelet-certificate.yml
  when: "'kubelet_certificate' in repair_parts"

- name: Write the manifest again
  kubeadm_config:
    state: rewritten
    part: "{{ item }}"
  loop: "{{ repair_parts | select('match', 'etcd|kube-') | list }}"
  diff: false

- name: Write the configuration of kubelet again
  kubeadm_config:
    state: rewritten
    part: kubelet
  diff: false
  when: "'kubelet_config' in repair_parts"

- name: Give kubeadm the socket of containerd again
  copy:
    dest: /var/lib/kubelet/instance-config.yaml
    content: |
      containerRuntimeEndpoint: "unix:///run/containerd/containerd.sock"
    mode: "0644"
  when: "'kubelet_instance_config' in repair_parts"

# After the return of its API server, a kubelet left its Node unready for over a minute. Containers keep running in a restart.
- name: Restart kubelet
  systemd:
    name: kubelet
    state: restarted
  when: repair_parts | intersect(repair_restarts_kubelet) | length > 0
  vars:
    repair_restarts_kubelet: [containerd, kubelet, node, credentials, kubelet_certificate, kubelet_config, kubelet_flags, etcd, kube-apiserver]

- name: Wait for the API server that has restarted with etcd
  node_wait:
    node: "{{ hlb_node }}"
    timeout: "{{ hlb_cluster.return_seconds }}"
  when: "'etcd' in repair_parts"

# Without an API, the scheduler waits up to a minute between its attempts, and does not lead until then.
- name: Restart the scheduler
  apiserver_restart:
    component: [kube-scheduler]
  when: repair_parts | intersect(['etcd', 'kube-apiserver']) | length > 0 and hlb_survey.is_down

- name: Start the balancer
  include_role:
    name: balancer
  when: "'balancer' in repair_parts"

- name: Write the objects of kubeadm that are missing or damaged
  cluster_config:
    state: completed
  when: "'kubeadm_objects' in repair_parts"

- name: Wait until kubelet is healthy
  node_wait:
    node: {is_control_plane: false, api_server: null}
    timeout: "{{ hlb_cluster.return_seconds }}"
  when: hlb_node.is_node

# The node may have a second fault, which "hlb plan" names next.
- name: Give the Node time to become ready
  kube_wait:
    kind: node
    name: "{{ hlb_node.node_name }}"
    timeout: 60
  delegate_to: "{{ hlb_survey.contact }}"
  ignore_errors: true
  when: hlb_node.is_node and hlb_survey.has_api

# kubelet registers a bare Node, since it may not give itself a role.
- name: Label and taint the new Node
  when: "'node' in repair_parts"
  delegate_to: "{{ hlb_survey.contact }}"
  block:
    - name: Give a control plane the labels of kubeadm
      kube_node:
        name: "{{ hlb_node.node_name }}"
        labels: {node-role.kubernetes.io/control-plane: "", node.kubernetes.io/exclude-from-external-load-balancers: ""}
      when: hlb_node.is_control_plane

    - name: Set the labels and taints of the inventory
      labels_and_taints:
        # Kubernetes has deleted the pods together with the former Node.
        drained: true
        node: "{{ hlb_node | combine({'allow': ['drift/labels']}) }}"
