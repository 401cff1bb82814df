- name: Give both CAs to the pods
  when:
    - inventory_hostname == ca_rotation_plan.holder
    # A control plane that became the holder later has only the marks of its rounds.
    - ca_rotation_found.done | intersect(['pods', 'control-plane-2']) == []
  block:
    - name: Publish both CAs
      import_tasks: publish.yml

    - name: Read the namespaces whose pods stay
      slurp:
        src: "{{ ca_rotation_found.folder }}/keep_pods_in"
      register: ca_rotation_kept

    - name: Restart the workloads whose pods mount the CA
      cluster_trust:
        state: restarted
        keep_pods_in: "{{ ca_rotation_kept.content | b64decode | split }}"

    - name: Note that the pods know both CAs
      copy:
        dest: "{{ ca_rotation_found.folder }}/pods.done"
        content: ""
        mode: "0600"
