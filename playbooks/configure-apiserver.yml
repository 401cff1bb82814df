# yaml-language-server: $schema=../schemas/playbook.json
# Adds names, flags and volumes to the API servers, one control plane after another.
#
#   hlb play configure-apiserver.yml -i inventory -e '{"apiserver_names": ["api.example.org"]}'
#   hlb play configure-apiserver.yml -i inventory -e '{"apiserver_flags": {"audit-log-maxage": 30, "profiling": null}}'
#
# 1. kubeadm renders the next manifest of each API server. If it lacks a flag of the current manifest, the playbook stops.
# 2. The settings are saved in the ConfigMap of kubeadm, so that later joins and upgrades keep them.
# 3. If the manifest differs, the API server is drained in every balancer and restarted with the new one. If it does not
#    become ready, the former manifest comes back and the rollout stops.
# 4. A certificate that lacks a name is replaced. The API server loads it without a restart.

- name: Compare the API servers with the settings
  hosts: control_plane
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: Render the next manifest of the API server
      import_role:
        name: maintenance
        tasks_from: apiserver-due

    - name: Check that no upgrade is unfinished
      assert:
        that: apiserver_image == apiserver_next_image
        fail_msg: "{{ inventory_hostname }} runs {{ apiserver_image }}, and kubeadm would start {{ apiserver_next_image }}. Finish the upgrade first: hlb play upgrade.yml"
        quiet: true

    - name: Check that no flag would be lost
      assert:
        that: apiserver_lost_flags | length == 0
        fail_msg: "{{ inventory_hostname }} has flags that only its manifest knows: {{ apiserver_lost_flags | join(', ') }}. Name each in \"apiserver_flags\", with its value to keep it, or with null to drop it"
        quiet: true

    - name: Save the settings in the ConfigMap of kubeadm
      kube_apply:
        force_conflicts: true
        content: "{{ {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'kubeadm-config', 'namespace': 'kube-system'}, 'data': {'ClusterConfiguration': apiserver_next_configuration | to_nice_yaml}} | to_json }}"
      run_once: true
      when: apiserver_next_configuration != apiserver_configuration

- name: Configure the API servers
  hosts: control_plane
  gather_facts: false
  rolling:
    batch: 1
    guard:
      - api_backends: { allow_unknown: "{{ unknown_nodes }}" }
      - etcd_quorum
  pre_tasks:
    - name: Render the next manifest of the API server
      import_role:
        name: maintenance
        tasks_from: apiserver-due
  roles:
    - cluster
    - role: maintenance
      maintenance_operation: apiserver.yml
      maintenance_due: "{{ apiserver_due }}"
  tasks:
    - name: Add the names to the certificate of the API server
      import_role:
        name: maintenance
        tasks_from: apiserver-names
