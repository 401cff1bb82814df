# The "hlb_node" of each control plane that joins in this batch.
join_control_planes: >-
  {{ groups['control_plane'] | select('in', ansible_play_batch) | map('extract', hostvars)
  | rejectattr('join_node.joined') | map(attribute='hlb_node') | list }}
join_predecessor: "{{ join_control_planes[join_control_planes.index(hlb_node) - 1].node_address }}"
