# yaml-language-server: $schema=../schemas/playbook.json
# Restores all members of etcd from one snapshot. The API is down meanwhile; pods keep running.
#
#   hlb play etcd-restore.yml -i inventory -e snapshot=etcd-20260102T030405Z.db      asks for the cluster's name
#   hlb play etcd-restore.yml -i inventory -e snapshot=/srv/etcd.db -e confirm=prod
#   hlb play etcd-restore.yml -i inventory -e snapshot=etcd-20260102T030405Z.tar.gz.age -e identity=key.txt
#
# A file name without a directory stands for a snapshot that etcd-snapshot.yml saved beside the inventory.
#
# 1. Every host must answer, and the snapshot must be readable and belong to this cluster.
# 2. All API servers stop, then all members of etcd.
# 3. Each member is restored from the same snapshot. Its old data is kept. A complete backup also brings back the keys
#    that encrypted its Secrets.
# 4. etcd starts, then the API servers, the controller managers, the schedulers and every kubelet.
#
# All changes to the cluster since the snapshot are lost. After an interrupted run, run it again: it starts over.

- name: Confirm the name of the cluster and ping every host
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  any_errors_fatal: true
  vars_prompt:
    - name: confirm
      prompt: The API stops, and all changes since the snapshot are lost. Type the cluster's name
      private: false
  roles:
    - role: stacked_etcd
      stacked_etcd_work: restore a snapshot
    - confirm

- name: Restore etcd
  hosts: control_plane
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Verify and restore the snapshot
      block:
        - name: Copy the snapshot to every control plane
          import_role:
            name: backup

        - name: Verify the copy
          etcd_snapshot:
            path: "{{ backup_folder }}/etcd.db"
            state: verified
          register: verified

        - name: Check that the snapshot belongs to this cluster
          assert:
            that: verified.own
            fail_msg: "\"{{ snapshot }}\" is a snapshot of another cluster: it does not hold the certificate authority of {{ inventory_hostname }}"

        - name: Stop the API servers
          apiserver_restart:
            component: kube-apiserver
            state: stopped
            if_interrupted: stopped

        - name: Stop etcd
          apiserver_restart:
            component: etcd
            state: stopped
            if_interrupted: stopped

        - name: Choose a name for the restored etcd
          set_fact:
            restore_token: "hlb-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"
          run_once: true

        - name: Restore each member from the snapshot
          etcd_snapshot:
            path: "{{ backup_folder }}/etcd.db"
            state: restored
            initial_cluster: "{{ ansible_play_hosts_all | map('extract', hostvars, 'verified') | list | items2dict(key_name='member', value_name='peer') }}"
            token: "{{ restore_token }}"
          register: restored

        - name: Install the keys that encrypted the Secrets of the backup
          cluster_backup:
            state: keys_installed
            path: "{{ backup_folder }}"
          when: backup_is_complete

        - name: Start etcd
          apiserver_restart:
            component: etcd
            state: started

        - name: Start the API servers
          apiserver_restart:
            component: kube-apiserver
            state: started

        # They have cached a newer state of the cluster.
        - name: Restart the controller managers and schedulers
          apiserver_restart:
            component: [kube-controller-manager, kube-scheduler]
      always:
        - name: Remove the copy from the hosts
          import_role:
            name: backup
            tasks_from: remove

    - name: Show where the old data is
      debug:
        msg: >-
          The cluster is at revision {{ verified.revision }} of the snapshot.
          The previous data of {{ inventory_hostname }} is in {{ restored.kept }}. Remove it when you no longer need it
      when: restored.kept is defined

- name: Restart every kubelet
  hosts: "{{ hlb_cluster.patterns.nodes }}"
  gather_facts: false
  tasks:
    - name: Restart kubelet
      systemd:
        name: kubelet
        state: restarted
