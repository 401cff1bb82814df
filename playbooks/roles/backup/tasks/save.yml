# Saves an encrypted backup on this machine, and gives every host of the play its path as "backup_saved_file".
#   backup_host     the control plane that makes it
#   backup_source   "member" if its etcd answers, else "disk"
#   backup_into     the folder on this machine
#   backup_keep     how many backups stay there; 0 for all
- name: Save a backup on this machine
  run_once: true
  block:
    - name: Save and verify the snapshot
      etcd_snapshot:
        path: "{{ backup_work_folder }}/etcd.db"
        source: "{{ backup_source }}"
      delegate_to: "{{ backup_host }}"
      register: backup_snapshot

    - name: Name the file
      set_fact:
        backup_saved_file: "{{ backup_into | expanduser }}/etcd-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}.tar.gz.age"

    - name: Pack the snapshot with the keys and files of the control plane
      cluster_backup:
        state: packed
        path: "{{ backup_work_folder }}"
        absent: "{{ hlb_survey.backup.absent }}"
      delegate_to: "{{ backup_host }}"

    - name: Save it on this machine, and remove the oldest backups that hlb has made
      cluster_backup:
        state: fetched
        path: "{{ backup_work_folder }}"
        file: "{{ backup_saved_file }}"
        identity: "{{ hlb_cluster.backup_identity | expanduser }}"
        keep: "{{ backup_keep | default(omit, true) }}"
      delegate_to: "{{ backup_host }}"
      register: backup_fetched

    - name: Record the CA in the project, which then vouches for the backup
      cluster_backup:
        state: trusted
      delegate_to: "{{ backup_host }}"
  always:
    - name: Remove the snapshot from the host
      file:
        path: "{{ backup_work_folder }}"
        state: absent
      delegate_to: "{{ backup_host }}"
