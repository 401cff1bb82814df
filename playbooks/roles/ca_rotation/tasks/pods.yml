- name: Give both CAs to the pods
  when: inventory_hostname == ca_rotation_plan.holder and 'pods' not in ca_rotation_found.done
  block:
    - name: Publish both CAs
      import_tasks: publish.yml

    - name: Read the namespaces whose pods stay
      slurp:
        src: "{{ ca_rotation_found.folder }}/keep_pods_in.json"
      register: ca_rotation_kept

    - name: Restart the workloads whose pods mount the CA
      cluster_trust:
        state: restarted
        keep_pods_in: "{{ ca_rotation_kept.content | b64decode | from_json }}"

    - name: Note that the pods know both CAs
      copy:
        dest: "{{ ca_rotation_found.folder }}/pods.done"
        content: ""
        mode: "0600"
