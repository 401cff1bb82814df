rounds: 2
params: { placement: service, servers: [{ name: cp1, address: 192.0.2.11 }], other_ports: [16443, 17443] }
host:
  - {ask: {kind: glob}, fact: {matches: []}}
  - { ask: { kind: unit }, fact: { activeState: inactive } }
  - { ask: { kind: http }, fact: { status: 0 } }
  - { ask: { kind: file }, fact: { exists: false, parentMissing: true } }
changes:
  - kind: make-directory
    path: /etc/haproxy-apiserver-lb
    parents: true
  - kind: write-file
    path: /etc/haproxy-apiserver-lb/servers.state
    content: |
      1
    mode: "0644"
    quiet: true
  - kind: write-file
    path: /etc/haproxy-apiserver-lb/sessions-1f9271460a2f.lua
    content: |
      -- Written by hlb: ends the sessions of a server that stays down while another one is up.
      local down, was_drained, message = {}, {}, {}

      -- Keeps the message of the last answer. haproxy clears it when the next check begins, and puts "*" before the status.
      local function stats_of(name, server)
        local stats = server:get_stats()
        if stats.check_status == "L7OK" or stats.check_status == "L7STS" then message[name] = stats.last_chk end
        if stats.check_status == "L4CON" then message[name] = "starting" end
        return stats
      end

      local function is_slow(name, stats)
        local check = stats.check_status or ""
        local is_late = string.find(check, "L[67]TOUT") and message[name] ~= "starting"
        local is_waiting = string.find(check, "L7STS") and message[name] == "waiting-for-etcd"
        return is_late or is_waiting or string.find(check, "L7OK")
      end

      core.register_task(function()
        while true do
          core.msleep(500)
          local servers = core.backends["apiservers"].servers
          local stats, is_any_up = {}, false
          for name, server in pairs(servers) do
            stats[name] = stats_of(name, server)
            if string.find(stats[name].status, "^UP") then is_any_up = true end
          end
          for name, server in pairs(servers) do
            local is_shutting_down = string.find(stats[name].check_status or "", "L7RSP")
            if is_any_up and string.find(stats[name].status, "^DOWN") and not is_shutting_down then
              down[name] = (down[name] or 0) + 0.5
              -- Before 2.8, haproxy returns 0 or 1, and Lua takes 0 for true.
              local drained = server:is_draining()
              if drained == true or drained == 1 then was_drained[name] = true end
              local seconds = was_drained[name] and is_slow(name, stats[name]) and 20 or 5
              if down[name] >= seconds then server:shut_sess() end
            else
              down[name], was_drained[name] = 0, false
            end
          end
        end
      end)

      core.register_fetches("slow_server", function()
        local slow = {}
        for name, server in pairs(core.backends["apiservers"].servers) do
          local stats = stats_of(name, server)
          if is_slow(name, stats) and string.find(stats.status, "^DOWN") then table.insert(slow, name) end
        end
        return #slow > 0 and slow[math.random(#slow)] or ""
      end)
    mode: "0644"
    quiet: true
  - kind: write-file
    path: /etc/haproxy-apiserver-lb/haproxy.cfg
    content: &config |
      # Written by hlb from the settings lb_* of the inventory. "hlb plan" reports hand edits.
      global
        log stdout format raw local0
        maxconn 4200
        noreuseport
        hard-stop-after 10m
        stats socket /run/haproxy-apiserver-lb/admin.sock mode 600 level admin expose-fd listeners
        server-state-file /etc/haproxy-apiserver-lb/servers.state
        lua-load /etc/haproxy-apiserver-lb/sessions-1f9271460a2f.lua
      defaults
        log global
        mode tcp
        maxconn 2100
        timeout connect 2s
        timeout client 24h
        timeout server 24h
        timeout check 2s
        timeout client-fin 30s
        timeout server-fin 30s
        option clitcpka
        clitcpka-idle 30s
        clitcpka-intvl 10s
        clitcpka-cnt 3
        option srvtcpka
        srvtcpka-idle 30s
        srvtcpka-intvl 10s
        srvtcpka-cnt 3
        retries 2
        option redispatch
        load-server-state-from-file global
      frontend health
        bind 127.0.0.1:16444
        mode http
        no log
        timeout client 10s
        timeout http-request 2s
        monitor-uri /healthz
        monitor fail if { nbsrv(apiservers) lt 1 }
        http-request return status 200 content-type text/plain string "18906d27026e91ddf73f8f9601190317e34af0602f07741737e287cc0bebf577" if { path /hlb-config }
        http-request return status 200 content-type text/plain lf-string "%[nbsrv(apiservers)] cp1=%[srv_is_up(apiservers/cp1)]" if { path /hlb-servers }
      frontend api
        bind 127.0.0.1:16443
        bind 127.0.0.1:17443
        tcp-request inspect-delay 3s
        tcp-request content reject unless { req.len gt 0 }
        option tcplog
        option dontlognull
        default_backend apiservers
      backend apiservers
        balance leastconn
        force-persist if { nbsrv(apiservers) eq 0 }
        use-server %[lua.slow_server] if { nbsrv(apiservers) eq 0 }
        option httpchk
        http-check send meth GET uri /readyz
        http-check expect error-status L7RSP ! string [-]shutdown
        http-check expect error-status L7STS on-error starting ! rstring -](poststarthook|informer-sync)
        http-check expect error-status L7STS on-error waiting-for-etcd ! string [-]etcd
        http-check expect status 200
        default-server inter 2s fastinter 500ms downinter 2s fall 2 rise 2 check check-ssl verify none
        server cp1 192.0.2.11:6443
    mode: "0644"
  - kind: write-file
    path: /etc/haproxy-apiserver-lb/.applied.cfg
    content: *config
    mode: "0644"
    quiet: true
