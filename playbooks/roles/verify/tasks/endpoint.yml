- name: Check that the node reaches the API
  uri:
    url: "https://{{ hlb_cluster.endpoint }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt
    status_code: 200
  register: verify_api
  until: verify_api is success
  retries: 60
  delay: 1
