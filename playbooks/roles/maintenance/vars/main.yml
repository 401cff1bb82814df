maintenance_other_control_planes: "{{ hlb_cluster.control_planes | rejectattr('retiring') | map(attribute='name') | difference([hlb_node.name]) }}"
# A control plane in the group "retiring" has an API server that no balancer lists.
maintenance_serves_api: "{{ hlb_node.api_server is not none }}"
