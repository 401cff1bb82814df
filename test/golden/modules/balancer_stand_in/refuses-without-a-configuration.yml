params: { state: started, image: "haproxy:lts" }
host:
  - { ask: { kind: http, url: "http://127.0.0.1:16445/healthz" }, fact: { status: 0 } }
  - { ask: { kind: command }, fact: { stdout: "0: 00000002 00000000 00010000 0001 01 7 /run/haproxy-apiserver-lb/admin.sock.8.tmp\n" } }
  - { ask: { kind: file }, fact: { exists: false } }
refuse: '"/etc/kubernetes/haproxy/haproxy.cfg" is missing'
