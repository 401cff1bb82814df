# kubelet must restart afterwards.
- name: Make a key and a request
  kubelet_client_certificate:
    state: requested
    node_name: "{{ hlb_node.node_name }}"
  register: repair_request

- name: Sign the request on a control plane
  kubelet_client_certificate:
    state: signed
    node_name: "{{ hlb_node.node_name }}"
    pem: "{{ repair_request.pem }}"
  delegate_to: "{{ hlb_survey.contact }}"
  register: repair_certificate

- name: Install the certificate
  kubelet_client_certificate:
    state: installed
    node_name: "{{ hlb_node.node_name }}"
    pem: "{{ repair_certificate.pem }}"
