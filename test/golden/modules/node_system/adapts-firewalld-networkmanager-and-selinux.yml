rounds: 2
params:
  hosts: [{ node_name: w1, addresses: [192.0.2.21] }]
  cluster: { lb_placement: service, pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false }
  node: { name: cp1, node_name: cp1, node_address: "192.0.2.11", is_node: true, is_control_plane: true, retiring: false, skipped: false, runs_balancer: true, balancer_address: "127.0.0.1" }
host:
  - { ask: { kind: file }, fact: { exists: true, type: directory } }
  - { ask: { kind: command, argv: [cat, /sys/fs/selinux/booleans/haproxy_connect_any] }, fact: { stdout: "0 0" } }
  - { ask: { kind: command, argv: [ip, -o, address] }, fact: { stdout: "2: eth0    inet 203.0.113.5/24 scope global eth0\n3: eth1    inet 192.0.2.11/24 scope global eth1\n" } }
  - ask: { kind: command, argv: [firewall-offline-cmd, --list-all-zones] }
    fact: { stdout: "internal\n  target: default\n  interfaces: \n  services: ssh\n\npublic (default)\n  target: default\n  interfaces: \n  services: ssh\n" }
  - ask: { kind: command, argv: [firewall-cmd, --list-all-zones] }
    fact: { stdout: "internal (active)\n  target: default\n  interfaces: eth1\n  services: ssh\n\npublic (default, active)\n  target: default\n  interfaces: eth0\n  services: ssh\n" }
  - { ask: { kind: command }, fact: { stdout: "" } }
changes:
  - kind: write-file
    path: /etc/firewalld/services/hlb-etcd.xml
    content: |
      <?xml version="1.0" encoding="utf-8"?>
      <!-- Written by hlb. -->
      <service>
        <port port="2379" protocol="tcp"/>
        <port port="2380" protocol="tcp"/>
      </service>
    mode: "0644"
  - kind: write-file
    path: /etc/firewalld/services/hlb-kubelet.xml
    content: |
      <?xml version="1.0" encoding="utf-8"?>
      <!-- Written by hlb. -->
      <service>
        <port port="10250" protocol="tcp"/>
      </service>
    mode: "0644"
  - kind: write-file
    path: /etc/firewalld/services/hlb.xml
    content: |
      <?xml version="1.0" encoding="utf-8"?>
      <!-- Written by hlb. -->
      <service>
        <port port="6443" protocol="tcp"/>
      </service>
    mode: "0644"
  - kind: write-file
    path: /etc/firewalld/policies/hlb-to-pods.xml
    content: |
      <?xml version="1.0" encoding="utf-8"?>
      <!-- Written by hlb. -->
      <policy target="CONTINUE">
        <ingress-zone name="internal"/>
        <egress-zone name="ANY"/>
        <rule family="ipv4"><destination address="10.244.0.0/16"/><accept/></rule>
      </policy>
    mode: "0644"
  - kind: run
    argv:
      - firewall-offline-cmd
      - --zone=internal
      - --add-service=hlb
    touches:
      - firewalld
  - kind: run
    argv:
      - firewall-offline-cmd
      - --zone=trusted
      - --add-source=10.244.0.0/16
    touches:
      - firewalld
  - kind: run
    argv:
      - firewall-offline-cmd
      - --zone=trusted
      - --add-source=10.96.0.0/12
    touches:
      - firewalld
  - kind: run
    argv:
      - firewall-offline-cmd
      - --zone=internal
      - --add-rich-rule=rule family="ipv4" source address="192.0.2.21" service name="hlb-kubelet" accept
    touches:
      - firewalld
  - kind: run
    argv:
      - firewall-cmd
      - --reload
    touches:
      - firewalld
  - kind: write-file
    path: /etc/NetworkManager/conf.d/90-hlb.conf
    content: |
      # Written by hlb. The network plugin manages these interfaces.
      [keyfile]
      unmanaged-devices+=interface-name:cni0;interface-name:flannel*;interface-name:cali*;interface-name:tunl0;interface-name:vxlan*.calico;interface-name:wireguard.cali;interface-name:wg-v6.cali;interface-name:cilium_*;interface-name:lxc_health;interface-name:lxc????????????;interface-name:kube-ipvs0
    mode: "0644"
  - kind: run
    argv:
      - systemctl
      - reload
      - NetworkManager.service
    touches:
      - network-manager
  - kind: run
    argv:
      - setsebool
      - -P
      - haproxy_connect_any
      - on
    touches:
      - selinux
