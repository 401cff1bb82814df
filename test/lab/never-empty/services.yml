# The balancer of every node as a service, in the place of its static pod.
- name: Run the balancer of every node as a service
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Take the static pod away
      file:
        path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml
        state: absent

    - name: Wait until kubelet has ended it
      shell: for try in $(seq 60); do [ -n "$(crictl ps -q 2>/dev/null)" ] || exit 0; sleep 1; done; exit 1
      changed_when: false

    - name: Stop kubelet
      systemd:
        name: kubelet
        state: stopped

    - name: Let the node count as one that has joined
      copy:
        dest: /etc/kubernetes/kubelet.conf
        content: "# A node of the lab whose API servers are stand-ins.\n"
        mode: "0600"

    - name: Run the balancer
      import_role:
        name: balancer
        tasks_from: service
