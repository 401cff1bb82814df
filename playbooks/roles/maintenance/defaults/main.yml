# The operation: a file of tasks, by its absolute path or relative to this role. It runs while the node is out of service.
maintenance_operation: ""
# A file of tasks that run before the operation, while the node still serves.
maintenance_preparation: ""
# Whether the operation is due on this node. If not, the role only puts the node back into service after an interrupted run.
maintenance_due: true
# Whether to evict the pods of the node first. Static pods stay, so a control plane keeps serving.
maintenance_evicts: false
# Whether guards have checked that the other control planes are ready. If not, the role looks for one that is.
maintenance_guarded: true

# The rest belongs to configure-apiserver.yml.
# More names and addresses for the certificates of the API servers.
apiserver_names: []
# Flags of the API servers, without their dashes; null takes one out of the configuration.
apiserver_flags: {}
# What the API servers mount, as kubeadm's "extraVolumes": name, hostPath, mountPath, readOnly, pathType.
apiserver_volumes: []

apiserver_configuration: "{{ (kubeadm_config.stdout | from_json).data.ClusterConfiguration | from_yaml }}"
apiserver_next_configuration: "{{ apiserver_configuration | combine({'apiServer': apiserver_other_settings | combine(apiserver_next_settings | dict2items | selectattr('value') | items2dict)}) }}"
apiserver_other_settings: "{{ apiserver_configuration.apiServer | default({}, true) | dict2items | rejectattr('key', 'in', ['certSANs', 'extraArgs', 'extraVolumes']) | items2dict }}"
apiserver_next_settings:
  certSANs: "{{ apiserver_configuration.apiServer.certSANs | default([]) | union([apiserver_names] | flatten) }}"
  extraArgs: "{{ apiserver_configuration.apiServer.extraArgs | default([]) | rejectattr('name', 'in', apiserver_flags | list) | list + apiserver_given_flags | dict2items(key_name='name', value_name='value') }}"
  extraVolumes: "{{ apiserver_configuration.apiServer.extraVolumes | default([]) | rejectattr('name', 'in', apiserver_volumes | map(attribute='name') | list) | list + apiserver_volumes }}"
apiserver_given_flags: "{{ dict(apiserver_flags | dict2items | rejectattr('value', 'none') | map(attribute='key') | zip(apiserver_flags | dict2items | rejectattr('value', 'none') | map(attribute='value') | map('string'))) }}"
apiserver_kubeadm_input: |
  {{ {'apiVersion': 'kubeadm.k8s.io/v1beta4', 'kind': 'InitConfiguration', 'localAPIEndpoint': {'advertiseAddress': node_address, 'bindPort': api_port}} | to_json }}
  ---
  {{ apiserver_next_configuration | to_json }}

apiserver_pod: "{{ (apiserver_manifest.content | b64decode | from_yaml).spec.containers[0] }}"
apiserver_next_pod: "{{ (apiserver_next_manifest.stdout | from_yaml).spec.containers[0] }}"
apiserver_image: "{{ apiserver_pod.image }}"
apiserver_next_image: "{{ apiserver_next_pod.image }}"
apiserver_lost_flags: "{{ apiserver_pod.command | map('regex_replace', '^--|=.*$', '') | difference(apiserver_next_pod.command | map('regex_replace', '^--|=.*$', '') | list) | difference(apiserver_flags | list) }}"
apiserver_due: "{{ apiserver_pod.command | symmetric_difference(apiserver_next_pod.command) | length > 0 or apiserver_pod.volumeMounts | map(attribute='mountPath') | symmetric_difference(apiserver_next_pod.volumeMounts | map(attribute='mountPath') | list) | length > 0 }}"
