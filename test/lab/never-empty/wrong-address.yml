# haproxy finds nothing wrong with this configuration, and cannot listen where it says: no node has the address.
- name: Move the balancers to an address of another network
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Move them one after the other
      rolling:
        batch: 1
        guard: [api_backends]
        on_failure: rollback
      block:
        - name: Listen there
          haproxy_config:
            placement: "{{ hlb_cluster.lb_placement }}"
            servers: "{{ hlb_cluster.api_servers }}"
            bind: 203.0.113.7
            timeout: 4
