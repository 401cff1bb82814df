upgrade_is_offline: "{{ hlb_cluster.offline_folder | length > 0 }}"
# The images of all steps that this node must pull, as far as they are known without the new kubeadm.
upgrade_known_images: >-
  {{ [] if upgrade_is_offline else upgrade_route.control_plane_images if hlb_node.is_control_plane else upgrade_route.worker_images }}
