# The host has restored the manifests by itself. A kubelet must not be newer than the API servers.
- name: Install the packages of the old version again
  kube_packages:
    cluster: "{{ hlb_cluster | combine({'kubernetes_version': 'v' ~ upgrade_plan.kubelet_version | regex_search('[0-9.]+')}) }}"
  register: upgrade_old_packages
  ignore_errors: true
  when: hlb_cluster.kubernetes_packages

- name: Start the old kubelet
  when: upgrade_old_packages is changed and upgrade_old_packages is success
  block:
    - name: Stop the control plane in order
      import_role:
        name: maintenance
        tasks_from: stop-control-plane

    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted
        daemon_reload: true

- name: Let only root read the files that the packages have replaced
  kubeadm_config:
    state: restricted

- name: Stop the upgrade
  fail:
    msg: |-
      {{ ansible_failed_result.msg }}
      {{ 'kubelet has its old version again.' if upgrade_old_packages is changed and upgrade_old_packages is success
      else 'hlb could not install the old kubelet. Install ' ~ upgrade_plan.kubelet_version ~ ' yourself, unless you continue the upgrade.' }}
