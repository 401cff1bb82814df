# Saves the state that a restore replaces, from the member with the newest data. "backup_members" has the results of etcd_data
# by host. The backup gets a folder of its own, so that a repeated restore does not take it for the newest one. All stay,
# because one of them may be the file that is being restored.
- name: Choose the member with the newest data
  set_fact:
    backup_newest_member: "{{ backup_readable | sort(attribute='value.revision.value') | last | default({}) }}"
  vars:
    backup_readable: "{{ backup_members | dict2items | selectattr('value.revision.answered') | selectattr('value.revision.value') }}"
  run_once: true

- name: Save the present state
  when: backup_newest_member | length > 0 and hlb_survey.backup.obstacle == ''
  block:
    - name: Save a backup of the present state
      import_tasks: save.yml
      vars:
        backup_host: "{{ backup_newest_member.key }}"
        backup_source: "{{ 'member' if backup_newest_member.value.quorum else 'disk' }}"
        backup_into: "{{ hlb_cluster.snapshots }}/before-restore"
        backup_keep: 0

    - name: Record how to return
      set_fact:
        backup_return: "To return to the state before the restore, run: hlb restore {{ backup_saved_file | quote }}"
  rescue:
    # The data of a broken cluster may be unreadable, and stays on the hosts in any case.
    - name: Stop the restore of a working cluster
      fail:
        msg: The present state of the cluster could not be saved, so the restore has not begun. Correct the error above, and run it again
      when: hlb_survey.findings | selectattr('kind', 'eq', 'broken') | list | length == 0
