- name: Wait until the pods of CoreDNS are at rest
  coredns_pods:
    state: settled
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: network_spreads_dns
