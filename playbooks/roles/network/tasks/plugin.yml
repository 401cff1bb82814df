# Installs or updates the plugin as "network_choice" says.
- name: Refuse network policies before an early installation
  import_tasks: policies.yml
  when: network_is_early | default(false)

- name: Install the network plugin
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  environment: "{{ hlb_cluster.proxy_environment | combine({'K8S_AUTH_KUBECONFIG': '/etc/kubernetes/admin.conf'}) }}"
  block:
    - name: Create the namespace of the network plugin
      k8s:
        definition:
          kind: Namespace
          metadata:
            name: "{{ network_choice.namespace }}"
            labels: {pod-security.kubernetes.io/enforce: privileged}
      when: network_choice.namespace != ''

    - name: Install or upgrade the network plugin
      network_plugin:
        running_version: "{{ network_choice.running_version }}"

    - name: Wait until the plugin runs its new pods on every node
      k8s_info:
        api_version: apps/v1
        kind: DaemonSet
        namespace: "{{ item | dirname }}"
        name: "{{ item | basename }}"
        wait: true
        wait_sleep: 2
        wait_timeout: "{{ hlb_cluster.network_seconds * hlb_cluster.timeout_factor }}"
      loop: "{{ network_choice.rollouts }}"
      when: not ansible_check_mode
