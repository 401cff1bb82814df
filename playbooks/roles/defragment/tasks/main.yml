# A member answers nothing during its defragmentation, and the API server of the host uses no other.
- name: Defragment the member while new connections go to the other API servers
  block:
    - name: Drain the API server
      import_role:
        name: maintenance
        tasks_from: drain-api-server
      when: hlb_node.other_api_servers | length > 0

    - name: Defragment the member of etcd
      etcd_defragment:
        state: defragmented
  always:
    - name: Put the API server back into service
      import_role:
        name: maintenance
        tasks_from: enable-api-server
