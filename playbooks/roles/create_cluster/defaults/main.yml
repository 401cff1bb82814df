# Whether the host has the keys and the data of a backup.
create_cluster_restores: false
