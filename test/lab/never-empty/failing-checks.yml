# haproxy finds nothing wrong with this configuration, and no API server passes its checks: its certificate is of another CA.
- name: Verify the API servers by a CA that is not theirs
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Load it on one after the other
      rolling:
        batch: 1
        guard: [api_backends]
        on_failure: rollback
      block:
        - name: Verify them
          haproxy_config:
            placement: "{{ hlb_cluster.lb_placement }}"
            servers: "{{ hlb_cluster.api_servers }}"
            ca_file: /etc/ssl/certs/ca-certificates.crt
            timeout: 4
