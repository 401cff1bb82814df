# yaml-language-server: $schema=../schemas/playbook.json
# Installs and upgrades the add-ons of the setting "addons", in their order, and waits until each is ready.
#
#   hlb play addons.yml -i inventory
#
# It restores deleted objects, and never uninstalls an add-on. After a failure or an interrupted run, run it again.
# "hlb doc addons" describes the setting.

- operation:
    danger: disruptive
    warning: A changed add-on may restart its pods.
    surveys: control_plane
    # An add-on may be the cause of a fault, and any control plane with an API server can install it.
    despite: [all, "!api/other-cluster", "!etcd/lost-data", "!etcd/split", "!etcd/no-quorum"]

- name: Check the add-ons
  hosts: "{{ hlb_survey.contact }}"
  check_mode: true
  environment: "{{ hlb_cluster.proxy_environment }}"
  tasks:
    - name: Compare the add-ons with the inventory, and check their changes
      addon_preflight:
      register: addons_checked

    - name: Show the changes
      debug:
        msg: "{{ addons_checked.report | join('\n') }}"
      when: addons_checked.report | length > 0

- name: Send the offline folder
  hosts: "{{ hlb_cluster.patterns.nodes_not_skipped if hlb_cluster.offline_folder else '!all' }}"
  any_errors_fatal: true
  tasks:
    - name: Give every node the images of the add-ons
      import_role:
        name: offline
        tasks_from: maintenance

- name: Install the add-ons
  hosts: "{{ hlb_survey.contact }}"
  environment: "{{ hlb_cluster.proxy_environment }}"
  tasks:
    # Unlike a loop over the step itself, this stops at the first add-on that fails.
    - name: Install each add-on
      include_role:
        name: addon
      loop: "{{ addons_checked.names }}"
      loop_control:
        loop_var: addon_name
