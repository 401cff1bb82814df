# If false, the role accepts control planes with different clusters of etcd.
living_control_plane_needs_one_cluster: true
