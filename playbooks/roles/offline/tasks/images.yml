# Needs files.yml, and a containerd that runs.
- name: Import the images of the offline folder
  offline_images:
    folder: "{{ hlb_cluster.offline_folder }}"
    selection: "{{ offline_selection }}"
  diff: false
  when: hlb_cluster.offline_folder | length > 0
