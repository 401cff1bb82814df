# Gets what "containerd_node" lists. Nothing that runs changes.
- name: Install the distribution's containerd
  host_packages:
    names: "{{ containerd_node.packages }}"
  when: containerd_node.packages | length > 0

- name: Create a directory for the release of containerd
  file:
    path: "{{ containerd_node.download_directory }}"
    state: directory
    mode: "0755"
  when: containerd_node.downloads | length > 0

- name: Download containerd and runc
  get_url:
    url: "{{ item.url }}"
    dest: "{{ item.dest }}"
    checksum: "{{ item.checksum }}"
    mode: "0644"
    timeout: 60
  environment: "{{ hlb_cluster.proxy_environment }}"
  loop: "{{ containerd_node.downloads }}"
  loop_control:
    label: "{{ item.url | basename }}"
  when: hlb_cluster.offline_folder | length == 0

- name: Take containerd and runc from the files of the offline folder
  copy:
    src: "/var/lib/hlb/offline/files/{{ item.url | basename }}"
    remote_src: true
    dest: "{{ item.dest }}"
    mode: "0644"
  loop: "{{ containerd_node.downloads }}"
  loop_control:
    label: "{{ item.url | basename }}"
  when: hlb_cluster.offline_folder | length > 0
