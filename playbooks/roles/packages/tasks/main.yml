# Installs Kubernetes packages with the version of the inventory. After this has run once, install.yml installs further ones.
- name: Configure the package repository
  when: hlb_cluster.kubernetes_packages and packages_folder | length == 0
  block:
    - name: Trust the key of the Kubernetes packages
      get_url:
        url: "{{ packages_url }}Release.key"
        dest: /etc/apt/keyrings/kubernetes.asc
        mode: "0644"

    - name: Configure the Kubernetes package repository
      copy:
        dest: /etc/apt/sources.list.d/kubernetes.list
        content: |
          deb [signed-by=/etc/apt/keyrings/kubernetes.asc] {{ packages_url }} /
        mode: "0644"
      register: packages_repository

- name: Provide the package files on the node
  when: packages_folder | length > 0
  block:
    - name: Create a directory for the package files
      file:
        path: /var/lib/hlb/packages
        state: directory
        mode: "0755"

    # If no file matches, the error of the copy names the pattern.
    - name: Copy the package files to the node
      copy:
        src: "{{ lookup('fileglob', packages_pattern) or packages_pattern }}"
        dest: "/var/lib/hlb/packages/{{ item }}.deb"
        mode: "0644"
      loop: [kubeadm, kubelet, kubectl]
      vars:
        packages_pattern: "{{ packages_folder }}/{{ item }}_{{ packages_version }}-*.deb"

- name: Install the packages
  import_tasks: install.yml
  vars:
    packages_update_cache: "{{ packages_repository is changed }}"
