# yaml-language-server: $schema=../schemas/playbook.json
# Deletes the objects of an add-on whose entry was removed from "addons".
#
#   hlb play uninstall-addon.yml -i inventory -e addon=shop
#
# It refuses to delete a Namespace, a volume claim, or a CustomResourceDefinition with objects.

- operation:
    danger: disruptive
    warning: The objects of the add-on are deleted.
    surveys: control_plane
    despite: [all, "!api/other-cluster", "!etcd/lost-data", "!etcd/split", "!etcd/no-quorum"]
    inputs:
      addon: { type: str, description: The name that the add-on had in the inventory }

- name: Check the removal
  hosts: "{{ hlb_survey.contact }}"
  check_mode: true
  tasks:
    - name: Find the objects of the add-on
      addon_removal:
        name: "{{ addon | default('') }}"
        state: checked
      register: removal_checked

    - name: Show the objects
      debug:
        msg: "{{ removal_checked.report }}"

- name: Uninstall the add-on
  hosts: "{{ hlb_survey.contact }}"
  environment: "{{ hlb_cluster.proxy_environment }}"
  tasks:
    - name: Delete the objects and the record
      addon_removal:
        name: "{{ addon | default('') }}"
        state: uninstalled
