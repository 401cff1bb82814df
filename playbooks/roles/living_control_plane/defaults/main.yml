# If false and etcd has no quorum, the role chooses the control plane with the newest data.
living_control_plane_needs_quorum: true
