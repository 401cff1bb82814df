remove_node_is_gone: "{{ 'host/lost' in hlb_node.allow }}"
