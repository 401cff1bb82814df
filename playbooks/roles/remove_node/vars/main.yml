remove_node_is_gone: "{{ 'host/lost' in hlb_node.allow }}"
# An earlier play has chosen this control plane, and has set the variable on other hosts.
remove_node_contact: "{{ groups['control_plane'] | map('extract', hostvars, 'living_control_plane') | select('defined') | first }}"
