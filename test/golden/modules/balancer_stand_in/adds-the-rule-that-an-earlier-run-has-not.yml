rounds: 2
params: { state: started, image: "haproxy:lts" }
host:
  - { ask: { kind: http }, fact: { status: 200 } }
  - { ask: { kind: command }, fact: { code: 1, stderr: "iptables: Bad rule (does a matching rule exist in that chain?).\n" } }
  - { ask: { kind: file }, fact: { exists: true, content: "frontend api\n  bind 127.0.0.1:8443\n" } }
  - { ask: { kind: port }, fact: { listeners: [127.0.0.1] } }
changes:
  - kind: run
    summary: send new connections to the stand-in
    argv: [iptables, -w, -I, OUTPUT, -t, nat, -d, 127.0.0.1, -p, tcp, --syn, --dport, "8443", -j, DNAT, --to-destination, "127.0.0.1:16446"]
disrupts: [nothing]
