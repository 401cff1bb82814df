# What is commonly done: the configuration is rendered in place, and its checksum in an annotation of the manifest makes
# kubelet replace the pod.
- name: Change the backends by recreating the pod
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Render the configuration
      template:
        src: haproxy.cfg.j2
        dest: /etc/kubernetes/haproxy/haproxy.cfg
        mode: "0644"

    - name: Look at it
      stat:
        path: /etc/kubernetes/haproxy/haproxy.cfg
        checksum_algorithm: sha256
      register: config

    - name: Note its checksum in the manifest
      lineinfile:
        path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml
        regexp: "^  annotations:"
        line: '  annotations: {checksum: "{{ config.stat.checksum }}"}'
        insertafter: "^  namespace:"

    - name: Wait until it answers
      wait_for:
        host: 127.0.0.1
        port: "{{ hlb_cluster.lb_port }}"
        timeout: 60
