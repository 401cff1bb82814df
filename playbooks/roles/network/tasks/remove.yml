- name: Look for the service of the pod network
  stat:
    path: /etc/systemd/system/hlb-pod-network.service
  register: network_service

- name: Remove the pod network "bridge"
  when: network_service.stat.exists
  block:
    - name: Stop the service of the pod network
      systemd:
        name: hlb-pod-network
        state: stopped
        enabled: false

    - name: Remove the bridge, its routes and its rules
      command:
        cmd: /usr/local/sbin/hlb-pod-network remove
        removes: /usr/local/sbin/hlb-pod-network
      disrupts: node

    - name: Remove the script of the pod network
      file:
        path: /usr/local/sbin/hlb-pod-network
        state: absent

    - name: Remove the service of the pod network
      systemd_unit:
        name: hlb-pod-network.service
        state: absent
