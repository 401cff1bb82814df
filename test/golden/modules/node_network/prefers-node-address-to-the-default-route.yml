why: as under Vagrant, the default route is on another interface
params: { node_name: w1, node_address: 192.0.2.21, node_ips: "" }
host:
  - ask: { argv: [ip, -json, address, show] }
    fact:
      stdout: >-
        [{"ifname": "lo", "addr_info": [{"local": "127.0.0.1", "scope": "host"}]},
        {"ifname": "eth0", "addr_info": [{"local": "10.0.2.15", "scope": "global"}]},
        {"ifname": "eth1", "addr_info": [{"local": "192.0.2.21", "scope": "global"}]}]
  - ask: { argv: [ip, -json, "-4", route, show] }
    fact:
      stdout: >-
        [{"dst": "default", "gateway": "10.0.2.2", "dev": "eth0"}, {"dst": "10.0.2.0/24", "dev": "eth0"},
        {"dst": "192.0.2.0/24", "dev": "eth1"}, {"dst": "10.9.0.0/16", "gateway": "192.0.2.1", "dev": "eth1"},
        {"type": "blackhole", "dst": "10.8.0.0/16"}]
  - { ask: { argv: [ip, -json, "-6", route, show] }, fact: { stdout: "[]" } }
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: directory }, fact: { exists: false } }
result: { node_ips: 192.0.2.21, addresses: [192.0.2.21], networks: [10.0.2.0/24, 192.0.2.0/24], joined: false, cni_files: [] }
