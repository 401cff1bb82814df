- name: Detect the interface of the shared address
  import_tasks: interface.yml

- name: Read the addresses of this host
  import_tasks: find_address.yml

# kube-vip removes the address some seconds before another one wins the election. After an interrupted run, the copy expires.
- name: Keep answering at the shared address until it has moved
  command: ip address replace {{ kube_vip_shared }} dev lo valid_lft {{ (60 * hlb_cluster.timeout_factor) | int }} preferred_lft 0
  when: kube_vip_address.stdout != ''
  disrupts: nothing

# kube-vip keeps the shared address for as long as it runs, even while the API server on its host is down.
- name: Stop kube-vip, so that another control plane announces the shared address
  static_pod:
    name: kube-vip
    state: absent
    if_interrupted: "{{ kube_vip_lasting_manifest if kube_vip_returns else omit }}"
  vars:
    kube_vip_lasting_manifest: "{{ lookup('template', kube_vip_template) }}"

# The answer has the address of the server that gives it.
- name: Wait until another API server answers at the shared address
  command: kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=3s get --raw=/api
  environment: {NO_PROXY: "*", KUBERC: "off"}
  delegate_to: "{{ kube_vip_witness }}"
  register: kube_vip_answer
  until: kube_vip_answer is success and '"' ~ hlb_node.node_address | ansible.utils.ipwrap ~ ':' not in kube_vip_answer.stdout
  retries: 60
  delay: 1
  changed_when: false
  disrupts: nothing
  when: not ansible_check_mode

- name: Remove the shared address from this host
  import_tasks: remove_address.yml

# An idle watch notices the move only when it sends a ping, after 30 s. Until then, kube-proxy would not learn that this API
# server has left the Service "kubernetes": https://github.com/kubernetes/apimachinery/blob/v0.34.0/pkg/util/net/http.go
- name: Wait until the watches of all nodes have reconnected
  wait_for:
    timeout: 35
  when: kube_vip_stops_api
