# For maintenance that may need a package, an image or a download. Without the folder, it asks the hosts nothing.
- name: Use the offline folder
  when: hlb_cluster.offline_folder | length > 0
  block:
    - name: Check the machines and the offline folder
      import_role:
        name: preflight
      vars:
        preflight_before: maintenance
        preflight_installs: true

    - name: Send what the node lacks
      import_tasks: main.yml
      vars:
        offline_selection: "{{ preflight_machine.offline }}"
