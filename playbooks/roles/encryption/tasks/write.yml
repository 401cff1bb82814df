# Writes "encryption_key" into the configuration, for the phase "encryption_phase".
- name: Write the encryption configuration
  encryption_config:
    path: "{{ hlb_cluster.encryption_file }}"
    phase: "{{ encryption_phase }}"
    name: "{{ encryption_key.name }}"
    secret: "{{ encryption_key.secret }}"
  no_log: true
