/** An additional file in the balancer's directory. Its name changes with its content. */
export interface SupportFile {
  readonly name: string;
  readonly text: string;
}

/** The status that haproxy gives a check if /readyz says that the API server is shutting down. */
export const shuttingDown = 'L7RSP';

/** The message that haproxy gives a check if /readyz says that the API server has started, but etcd does not answer it. */
export const waitingForEtcd = 'waiting-for-etcd';

/** The message of a check if /readyz says that the API server has not finished starting. */
export const starting = 'starting';

/**
 * Returns a Lua program for haproxy that closes the sessions of a server that has been down for 5 s while another one
 * was up.
 *
 * haproxy's own `on-marked-down shutdown-sessions` does not have the second condition: if etcd is slow for a few
 * seconds, all API servers fail their checks at once, and haproxy would close every session of every node although they
 * still work. With neither of them, a kubelet would keep its connection to a failing API server, because it replaces
 * only broken connections (kubernetes/kubernetes#108107).
 *
 * An API server that is shutting down keeps its sessions: it still serves them, and then moves them with a GOAWAY.
 * One that is drained and only slow keeps them for 20 s, because maintenance loads its node. With 10 s between a kubelet's
 * heartbeats and 7 s for the checks, that stays below the 40 s after which Kubernetes before 1.32 marks a node NotReady.
 *
 * The program also defines the fetch `slow_server`: one of the servers that accept connections and whose last check was
 * only late, or an empty string. Overload makes all checks late at once, and haproxy would then refuse
 * every connection although the API servers still answer. Envoy's panic mode has the same purpose:
 * https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/panic_threshold
 *
 * /readyz gives etcd only 2 s, and a request much longer, so a server that is waiting for etcd also counts as slow. A server
 * that is starting does not, even if its checks then time out: it may answer with a wrong 403 or 404.
 */
export function staleSessionsScript(backend: string): string {
  return `-- Written by hlb: ends the sessions of a server that stays down while another one is up.
local down, was_drained, message = {}, {}, {}

-- Keeps the message of the last answer. haproxy clears it when the next check begins, and puts "*" before the status.
local function stats_of(name, server)
  local stats = server:get_stats()
  if stats.check_status == "L7OK" or stats.check_status == "L7STS" then message[name] = stats.last_chk end
  if stats.check_status == "L4CON" then message[name] = "${starting}" end
  return stats
end

local function is_slow(name, stats)
  local check = stats.check_status or ""
  local is_late = string.find(check, "L[67]TOUT") and message[name] ~= "${starting}"
  local is_waiting = string.find(check, "L7STS") and message[name] == "${waitingForEtcd}"
  return is_late or is_waiting or string.find(check, "L7OK")
end

core.register_task(function()
  while true do
    core.msleep(500)
    local servers = core.backends["${backend}"].servers
    local stats, is_any_up = {}, false
    for name, server in pairs(servers) do
      stats[name] = stats_of(name, server)
      if string.find(stats[name].status, "^UP") then is_any_up = true end
    end
    for name, server in pairs(servers) do
      local is_shutting_down = string.find(stats[name].check_status or "", "${shuttingDown}")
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
  for name, server in pairs(core.backends["${backend}"].servers) do
    local stats = stats_of(name, server)
    if is_slow(name, stats) and string.find(stats.status, "^DOWN") then table.insert(slow, name) end
  end
  return #slow > 0 and slow[math.random(#slow)] or ""
end)
`;
}
