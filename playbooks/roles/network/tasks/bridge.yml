- name: Allow the nodes to list each other
  k8s:
    src: read-nodes.yaml
    apply: true
    server_side_apply: {field_manager: hlb}
    kubeconfig: /etc/kubernetes/admin.conf
  delegate_to: "{{ hlb_survey.contact }}"
  run_once: true
  when: hlb_survey.has_api or not ansible_check_mode

- name: Install the script that maintains the routes to the pods of other nodes
  copy:
    src: hlb-pod-network
    dest: /usr/local/sbin/hlb-pod-network
    mode: "0755"

- name: Write the service of the pod network
  systemd_unit:
    name: hlb-pod-network.service
    sections:
      Unit:
        Description: Bridge and routes for the pods of Kubernetes
        After: network.target
      Service:
        ExecStart: /usr/local/sbin/hlb-pod-network follow {{ network_choice.pod_subnet }}
        Restart: always
        RestartSec: 2
        RuntimeDirectory: hlb-pod-network
      Install:
        WantedBy: multi-user.target

# bootstrap.yml restarts nothing on a running node, so a newer script takes effect at the next boot.
- name: Start and enable the service of the pod network
  systemd:
    name: hlb-pod-network
    state: started
    enabled: true

- name: Wait until hlb-pod-network has configured the bridge
  wait_for:
    path: /etc/cni/net.d/10-hlb-bridge.conflist
    timeout: 120
    msg: The node has no range for its pods. See "journalctl -u hlb-pod-network" there, and "podCIDRs" of its Node
  when: not ansible_check_mode

- name: Wait until the node is ready
  import_tasks: ready.yml
