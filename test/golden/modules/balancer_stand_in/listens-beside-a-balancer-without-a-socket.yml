params: { state: started, image: "haproxy:lts" }
host:
  - { ask: { kind: http, url: "http://127.0.0.1:16445/healthz" }, fact: { status: 0 } }
  - { ask: { kind: command }, fact: { code: 1 } }
  - { ask: { kind: file }, fact: { exists: true, content: "frontend api\n  bind 127.0.0.1:8443\n" } }
changes:
  - { kind: write-file, path: /etc/kubernetes/haproxy/.stand-in.cfg, mode: "0644", content: "frontend api\n  bind 127.0.0.1:16446\n" }
  - { kind: run, argv: [systemctl, stop, hlb-stand-in], allowed: [0, 5] }
  - { kind: run, argv: [install, --directory, --owner=99, /run/haproxy-apiserver-lb] }
  - kind: run
    summary: start a stand-in, which listens beside the balancer
    argv: [
      systemd-run, --quiet, --collect, --unit=hlb-stand-in, --property=KillSignal=SIGUSR1, --property=TimeoutStopSec=85,
      "--property=ExecStartPre=iptables -w -I OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport 16446 -j DNAT --to-destination 127.0.0.1:16446",
      "--property=ExecStop=-iptables -w -D OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport 8443 -j DNAT --to-destination 127.0.0.1:16446",
      "--property=ExecStop=-systemctl kill --kill-who=main --signal=USR1 hlb-stand-in",
      "--property=ExecStop=-sh /run/hlb-drain 16446",
      "--property=ExecStopPost=-iptables -w -D OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport 8443 -j DNAT --to-destination 127.0.0.1:16446",
      "--property=ExecStopPost=-iptables -w -D OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport 16446 -j DNAT --to-destination 127.0.0.1:16446",
      ctr, --namespace, k8s.io, run, --rm, --net-host,
      --mount, "type=bind,src=/etc/kubernetes/haproxy,dst=/usr/local/etc/haproxy,options=rbind:ro",
      --mount, "type=bind,src=/run/haproxy-apiserver-lb,dst=/run/haproxy-apiserver-lb,options=rbind:rw",
      "haproxy:lts", hlb-stand-in,
      haproxy, -db, -f, /usr/local/etc/haproxy/.stand-in.cfg ]
  - kind: wait-until
    summary: wait until the stand-in has a live API server
    until: { kind: http, url: "http://127.0.0.1:16445/healthz", statuses: [200], verifyTls: false, timeoutMs: 3000 }
    timeoutMs: 60000
    intervalMs: 500
    onTimeout: [journalctl, --unit, hlb-stand-in, --lines, "10", --no-pager]
  - kind: run
    summary: send new connections to the stand-in
    argv: [iptables, -w, -I, OUTPUT, -t, nat, -d, 127.0.0.1, -p, tcp, --syn, --dport, "8443", -j, DNAT, --to-destination, "127.0.0.1:16446"]
disrupts: [nothing]
