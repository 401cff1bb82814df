# Routes and rules stay while the service restarts.
- name: Restart hlb-pod-network
  systemd:
    name: hlb-pod-network
    state: restarted
