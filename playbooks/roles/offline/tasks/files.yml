# Needs the role "preflight", which has checked the offline folder and chosen the part of each host.
- name: Send the packages and downloads of the offline folder
  offline_files:
    folder: "{{ hlb_cluster.offline_folder }}"
    selection: "{{ preflight_machine.offline }}"
  diff: false
  when: hlb_cluster.offline_folder | length > 0
