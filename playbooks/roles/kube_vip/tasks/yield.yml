- name: Detect the interface of the shared address
  import_tasks: interface.yml

# kube-vip keeps the shared address for as long as it runs, even while the API server on its host is down.
- name: Stop kube-vip, so that another control plane announces the shared address
  static_pod:
    name: kube-vip
    state: absent
    if_interrupted: "{{ kube_vip_lasting_manifest if kube_vip_returns else omit }}"
  register: kube_vip_yielded
  vars:
    kube_vip_lasting_manifest: "{{ lookup('template', kube_vip_template) }}"

- name: Remove the shared address if kube-vip has left it
  import_tasks: remove_address.yml

- name: Wait until an API server answers at the shared address
  uri:
    url: "https://{{ hlb_cluster.endpoint }}/readyz"
    use_proxy: false
    ca_path: /etc/kubernetes/pki/ca.crt
  register: kube_vip_answer
  until: kube_vip_answer is success
  retries: 60
  delay: 1
  # A host that an earlier run has removed no longer has the CA.
  when: kube_vip_yielded is changed
