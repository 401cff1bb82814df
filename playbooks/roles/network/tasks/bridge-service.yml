# Needs "network_bridge_subnet". In check mode, the results say whether the node has lost a part of the service.
- name: Install the script that maintains the routes to the pods of other nodes
  copy:
    src: hlb-pod-network
    dest: /usr/local/sbin/hlb-pod-network
    mode: "0755"
  register: network_bridge_script

- name: Write the service of the pod network
  systemd_unit:
    name: hlb-pod-network.service
    sections:
      Unit:
        Description: Bridge and routes for the pods of Kubernetes
        After: network.target
      Service:
        ExecStart: /usr/local/sbin/hlb-pod-network follow {{ network_bridge_subnet }}
        Restart: always
        RestartSec: 2
        RuntimeDirectory: hlb-pod-network
      Install:
        WantedBy: multi-user.target
  register: network_bridge_unit

# bootstrap.yml restarts nothing on a running node, so a newer script takes effect at the next boot.
- name: Start and enable the service of the pod network
  systemd:
    name: hlb-pod-network
    state: started
    enabled: true
  register: network_bridge_service
