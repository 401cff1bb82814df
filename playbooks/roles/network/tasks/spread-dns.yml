# The replacement starts while the run goes on.
- name: Spread the pods of CoreDNS over two nodes
  coredns_pods:
    state: spread
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: network_spreads_dns
