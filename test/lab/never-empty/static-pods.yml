# The balancer of every node as a static pod, and a kubelet that goes on minding it, as on a node that has joined.
- name: Run the balancer of every node as a static pod
  hosts: control_plane:workers
  gather_facts: false
  tasks:
    - name: Create the directories that the pod mounts
      file:
        path: "{{ item.path }}"
        state: directory
        mode: "0755"
        owner: "{{ item.owner }}"
        group: "{{ item.owner }}"
      loop:
        - {path: /etc/kubernetes/haproxy, owner: "0"}
        - {path: /run/haproxy-apiserver-lb, owner: "99"}

    - name: Write the configuration
      import_role:
        name: balancer
        tasks_from: config

    - name: Write the manifest
      static_pod:
        name: haproxy-apiserver-lb
        template: roles/balancer/templates/haproxy-apiserver-lb.yaml.j2

    - name: Run kubelet
      kubelet_standalone:
        state: up
        port: "{{ hlb_cluster.lb_port }}"
        cgroup_driver: "{{ hlb_cluster.cgroup_driver }}"
        local_storage_isolation: "{{ hlb_node.kubelet_config.localStorageCapacityIsolation | default(true) }}"

    - name: Let the node count as one that has joined
      copy:
        dest: /etc/kubernetes/kubelet.conf
        content: "# A node of the lab whose API servers are stand-ins.\n"
        mode: "0600"
