# Waits for the job "join_pull". If it has failed, kubeadm tries again, and reports the failure in its own words.
- name: Wait until the images are pulled
  when: join_pull.ansible_job_id is defined
  block:
    # async_status would print a line for each look.
    - name: Wait for the images of the control plane
      wait_for:
        path: "{{ join_pull.results_file }}"
        search_regex: '"finished":false'
        state: absent
        timeout: 1860

    - name: Remove the result of the job
      async_status:
        jid: "{{ join_pull.ansible_job_id }}"
        mode: cleanup
