# If false and etcd has no quorum, the role chooses the control plane with the newest data.
living_control_plane_needs_quorum: true
# If false, the role accepts control planes with different clusters of etcd.
living_control_plane_needs_one_cluster: true
