# The operation: a file of tasks, by its absolute path or relative to this role. It runs while the node is out of service.
maintenance_operation: ""
# A file of tasks that run before the operation, while the node still serves.
maintenance_preparation: ""
# Whether the operation is pending on this node. If not, the role only puts the node back into service after an interrupted run.
maintenance_due: true
# Whether to evict the pods of the node first. Static pods stay, so a control plane keeps serving.
maintenance_evicts: false
# Whether guards have checked that the other control planes are ready.
maintenance_guarded: true
# Whether the operation stops the node or its etcd. If so, another member of etcd leads meanwhile.
maintenance_stops_etcd: true
# For evict.yml and settle.yml: whether the drained node "returns", stays "cordoned", is "removed" or is "tainted".
maintenance_afterwards: returns
