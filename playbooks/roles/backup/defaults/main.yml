snapshot: "{{ hlb_survey.backup.file }}"
identity: "{{ hlb_cluster.backup_identity }}"
# The fingerprints of the cluster's CA on other hosts, by name.
backup_ca: {}
