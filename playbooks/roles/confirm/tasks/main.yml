# Confirms a change that cannot be undone. The play reads the cluster's name with "vars_prompt" into "confirm".
- name: Ping every host
  ping:

- name: Look for the files of Kubespray
  stat:
    path: /etc/kubernetes/kubelet.env
    get_checksum: false
  register: confirm_kubespray

- name: Check that hlb may change the host
  assert:
    that: not confirm_kubespray.stat.exists
    fail_msg: Kubespray has made this cluster, and hlb changes no such cluster. See docs/guide/from-kubespray.md
    quiet: true

- name: Compare the confirmation with the name of the cluster
  assert:
    that: confirm == hlb_cluster.cluster_name
    fail_msg: >-
      The cluster of this inventory is "{{ hlb_cluster.cluster_name }}", not "{{ confirm or '' }}", so nothing was changed.
      Give its name with "-e confirm=NAME", or type it when asked
  run_once: true
