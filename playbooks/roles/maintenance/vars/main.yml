maintenance_other_control_planes: >-
  {{ hlb_cluster.control_planes | rejectattr('retiring') | map(attribute='name') | difference([hlb_node.name] + hlb_cluster.skipped_hosts) }}
# The contact of the survey, unless that is the node that goes out of service.
maintenance_contact: "{{ (maintenance_ready | select('in', maintenance_other_control_planes) | list + maintenance_fallback) | first }}"
maintenance_ready: "{{ [hlb_survey.contact] + hlb_survey.ready if hlb_survey is defined else [] }}"
maintenance_fallback: "{{ (maintenance_other_control_planes if maintenance_guarded or not hlb_node.is_control_plane else []) + [hlb_node.name] }}"
# A control plane in the group "retiring" has an API server that no balancer lists.
maintenance_serves_api: "{{ hlb_node.api_server is not none }}"
# A task skips its items one by one, so a list of all nodes would cost every worker time in proportion to the cluster.
maintenance_balancers: "{{ hlb_cluster.balancer_hosts if maintenance_serves_api else [] }}"
# The rollout has already visited this member, unless the node is the first, so the leadership moves at most twice.
maintenance_previous_member: "{{ hlb_cluster.control_planes[maintenance_position - 1].node_name }}"
maintenance_position: "{{ (hlb_cluster.control_planes | map(attribute='name') | list).index(hlb_node.name) }}"
maintenance_components: "{{ (['etcd'] if hlb_node.runs_etcd else []) + ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] }}"
maintenance_batch: "{{ ansible_play_batch | map('extract', hostvars) | map(attribute='maintenance_drained', default=false) | select | list }}"
# What the plan, or else check-drains.yml, has announced about the workloads.
maintenance_announced: "{{ hlb_plan.announced | default(maintenance_checked.announced | default({})) }}"
