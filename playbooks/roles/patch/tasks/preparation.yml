- name: Download the updates
  package_updates:
    state: downloaded
