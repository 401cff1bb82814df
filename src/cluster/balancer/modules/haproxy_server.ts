import { z } from 'zod';
import { backendName } from '../haproxy/config.ts';
import { layoutOf, socketName, stateName } from '../../model/balancer-layout.ts';
import { parseServersState } from '../haproxy/servers-state.ts';
import { isUp, parseStat, type ServerStat } from '../haproxy/stats.ts';
import { haproxy } from '../../../host/ask.ts';
import { socketFunction } from '../../../host/haproxy-socket.ts';
import { quote } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { defineModule, type Seen } from '../../../modules/contract/define.ts';
import {
  bool,
  choice,
  filledText,
  int,
  optional,
  path,
  required,
  withDefault,
} from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';

/**
 * The runtime socket reads one line per command, so a name with a space or a semicolon could inject another command.
 */
const word = (what: string) =>
  filledText().refine((name) => /^[A-Za-z0-9_.:-]+$/.test(name), {
    error: `Expected ${what} of letters, digits, "_", ".", ":" and "-"`,
  });

const params = z.strictObject({
  server: required(word('the name of a server'), 'Name of the API server in the balancer, such as "cp1"'),
  state: required(
    choice(['drain', 'maint', 'ready']),
    '`drain`: no new connections, sessions may end; `maint`: drained, then neither checked nor used; `ready`: back in use',
  ),
  placement: withDefault(
    choice(['static_pod', 'service', 'external']),
    'static_pod',
    'How the balancer runs on this host',
  ),
  backend: withDefault(word('the name of a backend'), backendName, 'Backend that lists the server'),
  socket: optional(path(), "Path of haproxy's runtime socket; that of the placement when left out"),
  min_up: withDefault(
    int({ min: 0 }),
    1,
    'Other servers that must be up, before and while the server is drained; 0 accepts a node without an API',
  ),
  timeout: withDefault(
    int({ min: 0 }),
    30,
    'Time limit in seconds; after it, `drain` and `maint` continue even if sessions are left, and `ready` fails',
  ),
  shutdown_sessions: withDefault(bool(), false, 'Close the sessions that are left after `timeout`'),
});
type Params = z.output<typeof params>;

const socketOf = (p: Params): string => p.socket ?? `${layoutOf(p.placement).socketDirectory}/${socketName}`;
const query = (p: Params) => haproxy(socketOf(p), ['show stat', 'show servers state']);

interface Look {
  readonly own: ServerStat | undefined;
  readonly admin: 'ready' | 'maintenance' | 'drain' | undefined;
  /** The names of all servers of the backend, and of those that accept new connections. */
  readonly names: readonly string[];
  readonly up: readonly string[];
}

function lookAt(p: Params, stat: string, state: string): Look {
  const all = parseStat(stat).filter((one) => one.backend === p.backend);
  return {
    own: all.find((one) => one.server === p.server),
    admin: parseServersState(state).find((one) => one.backend === p.backend && one.server === p.server)?.admin,
    names: all.map((one) => one.server),
    up: all.filter(isUp).map((one) => one.server),
  };
}

function looked(p: Params, seen: Seen): Look {
  const [stat = '', state = ''] = seen(query(p)).answers;
  return lookAt(p, stat, state);
}

/**
 * An awk program that prints the sessions of the server, the number of other servers that are up, and the server's
 * status.
 */
const reader = String.raw`/^# / { sub(/^# /, ""); for (i = 1; i <= NF; i++) at[$i] = i; next }
$at["pxname"] != b || $at["svname"] == "BACKEND" || $at["svname"] == "FRONTEND" { next }
$at["svname"] == n { sessions = $at["scur"]; status = $at["status"]; next }
$at["status"] ~ /^(UP|no check)/ { up++ }
END { if (status == "") exit 1; print sessions + 0, up + 0, status }`;

const noTool = `{ echo 'Nothing here speaks to the socket of haproxy: install socat' >&2; exit 69; }`;

/**
 * Drains the server with one script on the host, so that a lost connection cannot leave it out of use. If too few other
 * servers stay up while its sessions end, the script puts it back into use. Prints the final statistics.
 */
function scriptOf(p: Params, least: number): string {
  const place = `${p.backend}/${p.server}`;
  const leaving = `order 'set server ${place} state drain'
while look; do
[ "$others" -ge ${least} ] || { order 'set server ${place} state ready'; echo "only $others other servers are up, ${least} must be: ${p.server} is back in use" >&2; exit 1; }
[ "$sessions" -gt 0 ] && [ $(($(date +%s) - from)) -lt ${p.timeout} ] || break
sleep 0.5 2>/dev/null || sleep 1
done
${p.shutdown_sessions ? `order 'shutdown sessions server ${place}'\n` : ''}${p.state === 'maint' ? `order 'set server ${place} state maint'\n` : ''}`;
  const returning = `order 'set server ${place} state ready'
while look; do
case $status in UP|'no check') break;; esac
[ $(($(date +%s) - from)) -lt ${p.timeout} ] || { echo "${p.server} is not up after ${p.timeout} s: $status" >&2; exit 1; }
sleep 0.5 2>/dev/null || sleep 1
done
`;
  return `${socketFunction(socketOf(p), noTool)}
order() { o=$(ask "$1") || exit 1; [ -z "$o" ] || { printf 'haproxy: %s\\n' "$o" >&2; exit 1; }; }
look() {
l=$(ask 'show stat' | awk -F, -v b=${quote(p.backend)} -v n=${quote(p.server)} ${quote(reader)}) || { echo 'haproxy does not answer, or no longer lists ${p.server}' >&2; exit 1; }
sessions=\${l%% *} l=\${l#* }; others=\${l%% *} status=\${l#* }
}
from=$(date +%s)
${p.state === 'ready' ? returning : leaving}${keepStates(p)}ask 'show stat'`;
}

/**
 * Saves the states where the next haproxy reads them, so that a balancer that is restarted does not use a drained server.
 * Only hlb's own configuration names this file.
 */
function keepStates({ socket, placement }: Params): string {
  if (socket !== undefined) return '';
  const path = `${layoutOf(placement).directory}/${stateName}`;
  return `[ ! -f ${path} ] || { (umask 022; ask 'show servers state' >${path}.new) && mv ${path}.new ${path}; } || exit 1
`;
}

const verbs = { drain: 'drain', maint: 'take out', ready: 'put back' } as const;
const wanted = { drain: 'drain', maint: 'maintenance', ready: 'ready' } as const;

/**
 * Use it before an API server stops, so that the node's balancer sends it no new connections, and again after it
 * answers.
 */
export default defineModule({
  name: 'haproxy_server',
  summary: 'Drains, disables or enables one API server in the balancer of a node, without a reload',
  examples: [
    'haproxy_server:\n  server: cp2\n  state: drain\n  timeout: 10',
    'haproxy_server:\n  server: cp2\n  state: ready\n  placement: service',
  ],
  params,
  returns: z.object({
    status: z.string().meta({ description: 'State of the server in haproxy, such as "UP", "DRAIN" or "MAINT"' }),
    sessions: z.int().meta({ description: 'Sessions that it still has' }),
    up: z.array(z.string()).meta({ description: 'Names of the servers that take new connections' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [query(p)],
  plan: (p, seen) => {
    const { error } = seen(query(p));
    if (error !== undefined) {
      return refuse(`The balancer of this node does not answer: ${error}`, {
        help: 'Run "hlb status": without its balancer the node has no way to the API',
      });
    }
    const { own, admin, names, up } = looked(p, seen);
    if (names.length === 0) return refuse(`haproxy has no backend "${p.backend}" with servers`);
    if (own === undefined) {
      if (p.state !== 'ready') return plan([], { why: `the balancer does not list ${p.server}` });
      return refuse(`The balancer does not list "${p.server}", but ${names.join(', ')}`, {
        help: 'Run playbooks/update-backends.yml: it brings the API servers of the inventory into every balancer',
      });
    }
    if (admin === wanted[p.state] && (p.state !== 'ready' || isUp(own)))
      return plan([], { why: `${p.server} is ${own.status} already` });
    const others = up.filter((name) => name !== p.server).length;
    // A server that is already down can be drained safely.
    if (p.state !== 'ready' && isUp(own) && others < p.min_up) {
      return refuse(
        `Without ${p.server} the balancer of this node has ${others} of ${names.length} API servers up, ${p.min_up} must be`,
        { help: 'Bring the other API servers back first; "min_up: 0" accepts a node without an API' },
      );
    }
    return plan([
      runShell(scriptOf(p, isUp(own) ? p.min_up : 0), {
        summary: `${verbs[p.state]} ${p.backend}/${p.server} in haproxy`,
        timeoutMs: (p.timeout + 30) * 1000,
        touches: [`haproxy:${socketOf(p)}`],
      }),
    ]);
  },
  result: (p, seen, _plan, [done]) => {
    const { own, up } = done?.status === 'done' ? lookAt(p, done.stdout, '') : looked(p, seen);
    return { status: own?.status ?? '', sessions: own?.sessions ?? 0, up: [...up] };
  },
  // The other servers stay up, and the module refuses if they are too few.
  interim: ({ server, state, placement, backend, socket }) => ({
    state: `server ${server} out of use in ${backend}`,
    ...(state === 'ready'
      ? {}
      : { end: { server, state: 'ready', placement, backend, ...(socket === undefined ? {} : { socket }) } }),
    isOver: state === 'ready',
  }),
});
