# Whether the rollout evicts the pods of this node, and whether it stops its API server or its etcd.
rollout_check_drains: false
rollout_check_stops_api: false
rollout_check_stops_etcd: false
# Whether it restarts kubelet. Every rollout that drains a node does.
rollout_check_restarts_kubelet: false
# "upgrade" or "maintenance" also applies the rules for machines.
rollout_check_machines: ""
# What your own checks of this node have registered. They need "failed_when: false".
rollout_check_results: []
# What they have found for the whole cluster.
rollout_check_obstacles: []
# For an upgrade: its versions, and whether a step has ended just now.
rollout_check_steps: []
rollout_check_continues: false
