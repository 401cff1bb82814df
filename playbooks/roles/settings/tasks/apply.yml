# No task shows a diff, because files and environments may hold secrets. "hlb plan" lists the changes.
# A task that finds no difference only updates the record of what was applied.
- name: Configure the control plane
  when: hlb_node.is_control_plane
  block:
    - name: Configure etcd
      kubeadm_config:
        state: applied
        part: etcd
      diff: false
      when: "'etcd' in settings_node.due"

    # A prediction cannot compare after other changes, and would assume that etcd restarts.
    - name: Record the unchanged settings of etcd
      kubeadm_config:
        state: applied
        part: etcd
      diff: false
      disrupts: nothing
      when: "'etcd' not in settings_node.due"

    - name: Configure the API server
      kubeadm_config:
        state: applied
        part: kube-apiserver
      diff: false

    - name: Configure the controller manager
      kubeadm_config:
        state: applied
        part: kube-controller-manager
      diff: false

    - name: Configure the scheduler
      kubeadm_config:
        state: applied
        part: kube-scheduler
      diff: false

# A kubelet that runs without the API may not start again, and then no rollback brings it back.
- name: Check that the node works before its kubelet restarts
  node_prerequisites:
    state: verified
    timeout: 60
  disrupts: nothing
  when: "'kubelet' in settings_node.due and not ansible_check_mode"

- name: Configure kubelet
  kubeadm_config:
    state: applied
    part: kubelet
  diff: false

- name: Let only root read the files of kubelet and etcd
  kubeadm_config:
    state: restricted

# Last, so that an upgrade never gets a patch that was rolled back.
- name: Write the patches and the remaining files
  kubeadm_config:
    state: applied
    part: files
  diff: false
