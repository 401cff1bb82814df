# Gives the cluster the pod network that check.yml has chosen, and tests it.
- name: Refuse or accept network policies
  import_tasks: policies.yml

- name: Prepare the node for the pod network
  import_tasks: node.yml

- name: Install the chart or the manifest of the network plugin
  import_tasks: plugin.yml
  when: network_choice.install == 'plugin' and not network_is_early and (hlb_survey.has_api or not ansible_check_mode)

- name: Wait until the plugin has made the node ready
  import_tasks: ready.yml
  when: network_choice.install == 'plugin'

- name: Test that pods start, reach each other and the API, and resolve names
  network_proof:
    image: "{{ hlb_cluster.network_proof_image }}"
    timeout: "{{ hlb_cluster.network_proof_seconds * hlb_cluster.timeout_factor }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: network_choice.install != 'none' and hlb_cluster.network_proof_image | length > 0

- name: Give CoreDNS and kube-proxy of a new cluster the settings of the inventory
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when:
    - not ansible_check_mode and network_choice.install != 'none' and not hlb_survey.has_api
    - hlb_cluster.dns_replicas is defined or [hlb_cluster.addon_overrides, hlb_cluster.dns_upstreams, hlb_cluster.dns_stub_domains] is any

# Both pods start on the first node that is ready. Their anti-affinity sends the replacement to a different one.
# The task waits for both the old pod and its replacement, so that the next command finds the cluster at rest.
# After the time limit the run goes on, since the other pod serves.
- name: Spread the pods of CoreDNS over two nodes
  shell: |
    k() { kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace=kube-system "$@"; }
    k get pods --selector=k8s-app=kube-dns --output='jsonpath={range .items[*]}{.spec.nodeName} {.metadata.name} {end}' | {
      read -r first _ second pod others
      [ -n "$pod" ] && [ -z "$others" ] && [ "$first" = "$second" ] || exit 0
      limit=--timeout={{ 60 * hlb_cluster.timeout_factor }}s
      k rollout status deployment/coredns $limit || exit 0
      k delete pod "$pod" $limit
      k rollout status deployment/coredns $limit || exit 0
    }
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  environment: {NO_PROXY: "*", KUBERC: "off"}
  register: network_dns
  changed_when: "'deleted' in network_dns.stdout"
  disrupts: nothing
  when: [not ansible_check_mode, network_choice.install != 'none', "hlb_survey.api.nodes.value | default({}) | length < 2", hlb_survey.hosts | length > 1]

- name: Check whether the node is ready
  kube_node:
    name: "{{ hlb_node.node_name }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  register: network_node
  when: network_choice.install == 'none' and (hlb_survey.has_api or not ansible_check_mode)

- name: Show the next step
  debug:
    msg: >-
      The API is reachable from every node, but the nodes are not ready: the cluster has no network plugin.
      Name one with "network_plugin" in the inventory and run this again, or apply its manifest with kubectl
  run_once: true
  when: not network_node.ready | default(true)
