- name: Install or upgrade {{ addon_name }}
  addon:
    name: "{{ addon_name }}"
