# Stops the play before its first change if a machine cannot be used, with all findings of all hosts.
# The rules are in src/cluster/machine/rules/rules.ts.
# First, because it also ends the listeners that an interrupted run has left.
- name: Test the ports between the hosts
  import_role:
    name: ports
  when: preflight_before in ['join', 'doctor']
  any_errors_fatal: true

- name: Read the state of the machine
  machine_info:
    before: "{{ preflight_before }}"
    installs: "{{ preflight_installs }}"
  register: preflight_machine
  any_errors_fatal: true

- name: Record the answer of the machine
  set_fact:
    preflight_host: {node: "{{ hlb_node }}", state: "{{ preflight_machine }}"}

- name: Check the machines
  machine_findings:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'preflight_host') | list }}"
    before: "{{ preflight_before }}"
    only: "{{ preflight_only }}"
    stops: "{{ preflight_stops }}"
    ports: "{{ ports_found.findings | default([]) }}"
  run_once: true
  register: preflight_found
  any_errors_fatal: true

# After the rules, which refuse a host without a package manager.
- name: Check that the hosts can install Kubernetes
  import_role:
    name: packages
    tasks_from: check
  when:
    - hlb_node.is_node and inventory_hostname in preflight_only
    - preflight_before == 'join' and not preflight_machine.joined
