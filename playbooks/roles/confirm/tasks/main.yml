# Confirms a change that cannot be undone. The play reads the cluster's name with "vars_prompt" into "confirm".
- name: Ping every host
  ping:

- name: Compare the confirmation with the name of the cluster
  assert:
    that: confirm == hlb_cluster.cluster_name
    fail_msg: >-
      The cluster of this inventory is "{{ hlb_cluster.cluster_name }}", not "{{ confirm or '' }}", so nothing was changed.
      Give its name with "-e confirm=NAME", or type it when asked
  run_once: true
