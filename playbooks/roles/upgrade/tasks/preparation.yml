# If hlb does not install the packages, the tasks of "before_node" must have done so by now.
- name: Run the preflight checks of kubeadm
  kubeadm_upgrade:
    command: "{{ upgrade_plan.command }}"
    version: "{{ hlb_cluster.kubernetes_version }}"
    skip_phases: >-
      {{ ['kubelet-config', 'post-upgrade']
      + (['upload-config', 'bootstrap-token'] if upgrade_plan.command == 'apply' else []) }}
    ignore_preflight_errors: "{{ hlb_cluster.ignore_preflight_errors }}"
  # kubeadm gives the Job of its health check 15 seconds, which a busy cluster can miss. No setting changes that limit.
  register: upgrade_preflight
  until: "'[ERROR CreateJob]' not in upgrade_preflight.stderr | default('')"
  retries: 2
  delay: 0
