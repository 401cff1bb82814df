# The group of the inventory in which to look: control_plane or workers.
find_new_nodes_group: workers
