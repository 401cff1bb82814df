- name: Restart the components of Kubernetes
  control_plane_upgrade:
    state: emulating
    stored_version: "{{ hlb_survey.api.version.value }}"
  diff: false
