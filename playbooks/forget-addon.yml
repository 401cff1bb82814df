# yaml-language-server: $schema=../schemas/playbook.json
# Deletes only hlb's record of an add-on whose entry was removed from "addons". Its objects and its release stay.
#
#   hlb play forget-addon.yml -i inventory -e addon=shop

- operation:
    danger: safe
    surveys: control_plane
    during_upgrade: true
    despite: [all, "!api/other-cluster"]
    inputs:
      addon: { type: str, description: The name that the add-on had in the inventory }

- name: Forget the add-on
  hosts: "{{ hlb_survey.contact }}"
  tasks:
    - name: Delete the record
      addon_removal:
        name: "{{ addon | default('') }}"
        state: forgotten
