why: testing changes nothing
rounds: 2
params:
  state: listening
  node: { name: cp1, node_address: 192.0.2.11, is_node: true, is_control_plane: true, runs_balancer: true }
  cluster: { network_plugin: flannel }
host:
  - ask: { argv: [ip, -json, address, show] }
    fact: { stdout: '[{"ifname": "eth1", "addr_info": [{"local": "192.0.2.11", "prefixlen": 24, "scope": "global"}]}]' }
  - ask: { argv: [nft, --json, list, chains] }
    fact:
      stdout: >-
        {"nftables": [{"metainfo": {}},
        {"chain": {"family": "ip", "table": "filter", "name": "INPUT", "type": "filter", "hook": "input"}},
        {"chain": {"family": "inet", "table": "f2b-table", "name": "f2b-chain", "type": "filter", "hook": "input"}},
        {"chain": {"family": "inet", "table": "own", "name": "in", "type": "filter", "hook": "input"}},
        {"chain": {"family": "inet", "table": "own", "name": "out", "type": "filter", "hook": "output"}}]}
  - ask: { argv: [nft, --terse, list, table, inet, own] }
    fact: { stdout: "table inet own {\n\tchain in {\n\t\tpolicy drop;\n\t}\n\tchain out {\n\t\tpolicy accept;\n\t}\n}\n" }
  - ask: { argv: [iptables, -w, "5", -S] }
    fact: { stdout: "-P INPUT DROP\n-P OUTPUT ACCEPT\n-N ufw-user-input\n-A KUBE-FIREWALL -j DROP\n" }
  - { ask: { kind: command }, fact: { stdout: "public\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
result:
  host:
    name: cp1
    address: 192.0.2.11
    prefix: 24
    is_node: true
    is_control_plane: true
    runs_balancer: true
    joined: false
    firewalls:
      - { name: firewalld, direction: input, place: public }
      - { name: ufw, direction: input, place: "" }
      - { name: nftables, direction: input, place: inet own in }
