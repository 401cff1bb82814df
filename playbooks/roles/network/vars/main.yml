network_spreads_dns: >-
  {{ not ansible_check_mode and network_choice.install != 'none'
  and hlb_survey.api.nodes.value | default({}) | length < 2 and hlb_survey.hosts | length > 1 }}
