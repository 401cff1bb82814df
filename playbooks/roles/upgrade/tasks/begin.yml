# A registry may list an image and still not deliver it.
- name: Pull the images of all steps before anything else changes
  container_image:
    names: "{{ hlb_visit.upgrade.images }}"
  register: upgrade_pulled_early
  until: upgrade_pulled_early is success
  retries: 5
  delay: 5
  when: hlb_visit is defined and hlb_visit.upgrade.images | length > 0

# An interrupted join leaves no record. A second run would then take all that the new kubeadm renders differently for hand edits.
- name: Record settings that are in effect
  kubeadm_config:
    state: recorded
  diff: false
  when: hlb_visit is defined and hlb_visit.upgrade.records_settings

# kubeadm upgrades from what the cluster stores and from the patches, and so would erase imported hand edits. Nothing restarts.
- name: Write the patches of an adopted node
  kubeadm_config:
    state: applied
    part: files
  diff: false
  when: hlb_visit is defined and hlb_visit.upgrade.writes_patches

- name: Store the settings of an adopted cluster
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: hlb_plan.upgrade.stores_settings

- name: Upgrade to {{ hlb_plan.upgrade.steps[0] }} first, and then run the playbook again
  upgrade_step:
    version: "{{ hlb_plan.upgrade.steps[0] }}"
  run_once: true
  when: hlb_plan.upgrade.steps | length > 1
