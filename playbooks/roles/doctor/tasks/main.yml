# Reports what the hosts lack. The rules are in src/cluster/machine/rules/rules.ts.
- name: Connect and read the name of the user
  command: id -un
  register: doctor_login
  changed_when: false
  check_mode: false
  ignore_errors: true
  ignore_unreachable: true
  disrupts: nothing

- name: Report a host without a connection
  due:
    kind: broken
    reason: "no connection: {{ doctor_login.msg }}"
    command: "hlb ping {{ inventory_hostname }}"
  when: doctor_login is unreachable

- name: Report a host whose commands cannot run
  due:
    kind: broken
    reason: "commands do not run: {{ doctor_login.msg }}"
  when: doctor_login is reachable and doctor_login is failed

- name: Report a user without root privileges
  due:
    kind: broken
    reason: "every playbook needs root, and commands run as {{ doctor_login.stdout }}. Set ansible_become: true in the inventory, or log in as root"
  when: doctor_login is reachable and doctor_login is success and doctor_login.stdout != 'root'

- name: Skip the other checks if commands do not run as root
  meta: end_host
  when: doctor_login is unreachable or doctor_login is failed or doctor_login.stdout != 'root'

- name: Check the machines
  import_role:
    name: preflight
  vars:
    preflight_before: doctor

- name: Report what the machines lack
  due:
    findings: "{{ preflight_found.findings }}"
  run_once: true

# The checks above report the faults of machines themselves.
- name: Report what is broken in the cluster
  due:
    findings: "{{ hlb_survey.findings | selectattr('kind', 'eq', 'broken') | rejectattr('code', 'match', 'host/') | list }}"
  run_once: true
