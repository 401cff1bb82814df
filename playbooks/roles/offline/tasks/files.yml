# "offline_selection" is the part of the folder that the host needs. The role "preflight" or a planner chooses it.
- name: Send the packages and downloads of the offline folder
  offline_files:
    folder: "{{ hlb_cluster.offline_folder }}"
    selection: "{{ offline_selection }}"
  diff: false
  when: hlb_cluster.offline_folder | length > 0
