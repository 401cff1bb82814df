# A registry may list an image and still not deliver it.
- name: Pull the images of all steps before anything else changes
  container_image:
    names: "{{ upgrade_known_images }}"
  register: upgrade_pulled_early
  until: upgrade_pulled_early is success
  retries: 5
  delay: 5
  when: survey_visit and upgrade_known_images | length > 0

# An interrupted join leaves no record. A second run would then take all that the new kubeadm renders differently for hand edits.
- name: Record settings that are in effect
  kubeadm_config:
    state: recorded
  diff: false
  when: upgrade_settings.outdated | default(false) and upgrade_settings.due == []

# kubeadm upgrades from what the cluster stores and from the patches, and so would erase imported hand edits. Nothing restarts.
- name: Write the patches of an adopted node
  kubeadm_config:
    state: applied
    part: files
  diff: false
  when: upgrade_settings.offered is defined

- name: Store the settings of an adopted cluster
  cluster_config:
    state: applied
    node: "{{ hostvars[hlb_survey.contact].hlb_node }}"
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: upgrade_stored.offered is defined

- name: Begin the first of several steps
  run_once: true
  when: upgrade_route.steps | length > 1
  block:
    - name: Upgrade to {{ upgrade_route.steps[0] }} first, and then run the playbook again
      upgrade_step:
        version: "{{ upgrade_route.steps[0] }}"

    - name: Record that pods will have moved before the next check
      set_fact:
        upgrade_has_stepped: true
