# Gives one running node the containerd of the inventory. Run it in a guarded rollout, after check.yml and fetch.yml.
- name: Restart containerd while the node is out of service
  include_role:
    name: maintenance
  vars:
    maintenance_operation: ../containerd/tasks/apply.yml
    maintenance_evicts: "{{ hlb_visit.containerd.evicts }}"
  when: hlb_visit.containerd.restarts

- name: Otherwise write the mirrors and CAs while the node is in service
  import_tasks: apply.yml
  when: hlb_visit.containerd.due and not hlb_visit.containerd.restarts
