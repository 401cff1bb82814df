- name: Restart the API server with its new manifest
  apiserver_restart:
    manifest: "{{ apiserver_next_manifest.stdout }}"
    timeout: "{{ hlb_cluster.return_seconds }}"
