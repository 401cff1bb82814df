params: { state: started, image: "haproxy:lts", placement: service }
host:
  - { ask: { kind: http, url: "http://127.0.0.1:16445/healthz" }, fact: { status: 0 } }
  - { ask: { kind: command }, fact: { stdout: "0: 00000002 00000000 00010000 0001 01 7 /run/haproxy-apiserver-lb/admin.sock.8.tmp\n" } }
  - { ask: { kind: file, path: /etc/haproxy-apiserver-lb/haproxy.cfg }, fact: { exists: true, content: "frontend health\n  bind 127.0.0.1:16444\n" } }
changes:
  - { kind: write-file, path: /etc/haproxy-apiserver-lb/.stand-in.cfg, mode: "0644", content: "frontend health\n  bind 127.0.0.1:16445\n" }
  - { kind: run, argv: [systemctl, stop, hlb-stand-in], allowed: [0, 5] }
  - { kind: run, argv: [chown, --no-dereference, "99", /run/haproxy-apiserver-lb, /run/haproxy-apiserver-lb/admin.sock] }
  - kind: run
    summary: start a stand-in, which takes over the listener of the balancer
    argv: [
      systemd-run, --quiet, --collect, --unit=hlb-stand-in, --property=KillSignal=SIGUSR1, --property=TimeoutStopSec=85,
      ctr, --namespace, k8s.io, run, --rm, --net-host,
      --mount, "type=bind,src=/etc/haproxy-apiserver-lb,dst=/etc/haproxy-apiserver-lb,options=rbind:ro",
      --mount, "type=bind,src=/run/haproxy-apiserver-lb,dst=/run/haproxy-apiserver-lb,options=rbind:rw",
      "haproxy:lts", hlb-stand-in,
      haproxy, -db, -x, /run/haproxy-apiserver-lb/admin.sock, -f, /etc/haproxy-apiserver-lb/.stand-in.cfg ]
  - kind: wait-until
    summary: wait until the stand-in has a live API server
    until: { kind: http, url: "http://127.0.0.1:16445/healthz", statuses: [200], verifyTls: false, timeoutMs: 3000 }
    timeoutMs: 60000
    intervalMs: 500
    onTimeout: [journalctl, --unit, hlb-stand-in, --lines, "10", --no-pager]
disrupts: [nothing]
