# Tests the ports that the hosts of the play need of each other, and gives them ports_found.findings.
# src/cluster/network/ports.ts lists the ports, and decides which host tests which.
- name: Listen on the ports of a new node
  port_check:
    state: listening
  register: ports_listening

- name: Choose the ports that each host tests
  port_findings:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, ['ports_listening', 'host']) | list }}"
  run_once: true
  register: ports_planned

- name: Connect to the ports of the other hosts
  port_check:
    state: probed
    probes: "{{ ports_planned.probes[inventory_hostname] }}"
  register: ports_probed

- name: Stop listening
  port_check:
    state: closed
    address: "{{ ports_listening.host.address }}"
  register: ports_closed

- name: Find the closed ports
  port_findings:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, ['ports_listening', 'host']) | list }}"
    firewalled: "{{ hlb_survey.firewalled | default([]) }}"
    tested: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['ports_probed', 'tested']) | list
      + ansible_play_hosts | map('extract', hostvars, ['ports_closed', 'tested']) | list }}
  run_once: true
  register: ports_found
