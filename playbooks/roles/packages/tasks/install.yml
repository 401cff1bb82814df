- name: Install {{ packages_names | join(', ') }} from the repository
  apt:
    name: "{{ packages_names | product([packages_version ~ '-*']) | map('join', '=') | list + packages_extra }}"
    update_cache: "{{ packages_update_cache }}"
    allow_change_held_packages: "{{ packages_change_held }}"
  when: hlb_cluster.kubernetes_packages and packages_folder | length == 0

- name: Install {{ packages_names | join(', ') }} from files
  apt:
    deb: "/var/lib/hlb/packages/{{ item }}.deb"
    allow_change_held_packages: "{{ packages_change_held }}"
  loop: "{{ packages_names }}"
  when: packages_folder | length > 0
