# Waits for the job "join_pull". If it has failed, kubeadm tries again, and reports the failure in its own words.
- name: Wait until the images are pulled
  when: join_pull.ansible_job_id is defined
  block:
    - name: Wait for the images of the control plane
      async_status:
        jid: "{{ join_pull.ansible_job_id }}"
      register: join_pulled
      until: join_pulled is finished
      retries: 4000
      delay: 0.5
      failed_when: false

    - name: Remove the result of the job
      async_status:
        jid: "{{ join_pull.ansible_job_id }}"
        mode: cleanup
