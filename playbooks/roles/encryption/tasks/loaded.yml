# An API server checks the file once a minute. Each attempt makes it render megabytes of metrics.
- name: Wait until the API server has loaded the encryption configuration
  encryption_loaded:
    path: "{{ hlb_cluster.encryption_file }}"
    address: "{{ hlb_node.node_address }}"
    port: "{{ hlb_cluster.api_port }}"
  register: encryption_reload
  until: encryption_reload is success
  retries: 20
  delay: 10
