- name: Send the packages and images of the offline folder
  import_role:
    name: offline
  vars:
    offline_selection: "{{ hlb_visit.upgrade.offline }}"

- name: Install kubeadm
  import_role:
    name: packages
  vars:
    # An interrupted "hlb upgrade --finish" may have installed the other two.
    packages_names: "{{ ['kubeadm', 'kubelet', 'kubectl'] if undo | default(false) | bool else ['kubeadm'] }}"

- name: Let only root read the files that the packages have replaced
  kubeadm_config:
    state: restricted

# "kubeadm config images pull" asks the registry for all images, also for those that were loaded from files.
- name: Get the images of the control plane
  when: hlb_node.is_control_plane and hlb_cluster.offline_folder | length == 0
  block:
    - name: List the images of the new version
      shell:
        cmd: config=$(mktemp) && trap 'rm -f "$config"' EXIT && cat >"$config" && kubeadm config images list --config "$config"
        stdin: "{{ hlb_plan.upgrade.image_config }}"
      register: upgrade_images
      changed_when: false
      disrupts: nothing

    - name: Pull missing images
      container_image:
        names: "{{ upgrade_images.stdout_lines }}"
      register: upgrade_pulled
      until: upgrade_pulled is success
      retries: 5
      delay: 5
