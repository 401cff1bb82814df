import { endpointText } from '../../core/address.ts';
import type { Condition } from '../condition.ts';
import { wgetLimit } from '../curl.ts';
import { quote } from '../quote.ts';

type Of<K extends Condition['kind']> = Extract<Condition, { kind: K }>;

const seconds = (ms: number): number => Math.max(1, Math.ceil(ms / 1000));

/** Connects with any tool that the host has. `seen` is the result, or the received data. */
export function tcp(condition: Of<'tcp'>): string {
  return condition.search === undefined ? connection(condition) : banner(condition, condition.search);
}

/**
 * bash checks each part as it arrives. The other tools read for a few seconds, or until the server closes the
 * connection, and the check is repeated.
 */
function banner(condition: Of<'tcp'>, search: string): string {
  const host = quote(condition.host);
  const limit = seconds(condition.timeoutMs);
  const place = `${condition.host} port ${condition.port}`;
  const short = Math.min(limit, 5);
  const url = quote(endpointText(condition.host, condition.port));
  return `if command -v bash >/dev/null 2>&1 && command -v timeout >/dev/null 2>&1; then seen=$(timeout ${limit} bash -c 'exec 3<>"/dev/tcp/$1/$2" || exit 1
b=; while :; do IFS= read -r -t 0.2 -N 65536 c <&3; r=$?; b=$b$c; if printf "%s\\n" "$b" | grep -Eq -e "$3"; then break; fi; [ $r = 0 ] || [ $r -gt 128 ] || break; done; printf "%s\\n" "$b"' tcp ${host} ${condition.port} ${quote(search)} 2>/dev/null)
elif command -v nc >/dev/null 2>&1; then seen=$(sleep ${short} | nc -w ${short} ${host} ${condition.port} 2>/dev/null)
elif command -v socat >/dev/null 2>&1; then seen=$(socat -u -T ${short} TCP:${url},connect-timeout=${short} - 2>/dev/null)
elif command -v curl >/dev/null 2>&1; then seen=$(curl -q -s -m ${short} telnet://${url} 2>/dev/null)
else seen='no bash, nc, socat or curl to connect with'; false; fi </dev/null
printf '%s\n' "$seen" | grep -Eq -e ${quote(search)} || { seen=${quote(`nothing that matches came from ${place}`)}; false; }`;
}

/**
 * Parts of the messages that programs print if a connection is refused or times out. Other messages, for example because a
 * program could not be started, do not mean that the port is closed.
 */
const refusals = [
  'efused',
  'imed out',
  'nreachable',
  'o route to',
  'ost is down',
  'eset by peer',
  'not known',
  'onnect to server',
];

/** In the script, `c` is `connected` or the complaint of the program. */
function connection(condition: Of<'tcp'>): string {
  const host = quote(condition.host);
  const limit = seconds(condition.timeoutMs);
  const place = `${condition.host} port ${condition.port}`;
  const url = endpointText(condition.host, condition.port);
  const local = /^(127\.|localhost$|::1$)/.test(condition.host);
  const [open, closed] = condition.open ? [':', 'false'] : ['false', ':'];
  return `if command -v bash >/dev/null 2>&1 && command -v timeout >/dev/null 2>&1; then c=$(timeout ${limit} bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo connected' tcp ${host} ${condition.port} 2>&1)
case $? in 124|143) c='timed out';; esac
elif command -v nc >/dev/null 2>&1; then c=$({ nc -z -w ${limit} ${host} ${condition.port} || nc -w ${limit} ${host} ${condition.port} || nc -v -z -w ${limit} ${host} ${condition.port}; } 2>&1 >/dev/null) && c=connected
elif command -v socat >/dev/null 2>&1; then c=$(socat -u OPEN:/dev/null ${quote(`TCP:${url},connect-timeout=${limit}`)} 2>&1) && c=connected
elif command -v curl >/dev/null 2>&1; then c=$(curl -q -sS -m ${limit} -o /dev/null -w '%{time_connect}' ${quote(`telnet://${url}`)} 2>&1)
case \${c##*[!0-9.]} in *[1-9]*) c=connected;; esac
${local ? listening(condition.port) : `else seen='no bash, nc, socat or curl to connect with'; return 1`}
fi </dev/null
case $c in connected) seen=${quote(`${place} accepts connections`)}; ${open};;
${refusals.map((text) => `*${quote(text)}*`).join('|')}) seen=${quote(`${place} accepts no connection`)}; ${closed};;
*) seen=${quote(`nothing says whether ${place} accepts connections: `)}$c; false;; esac`;
}

/**
 * Counts the lines of the kernel's tables that match, as `n`; it is empty if the tables could not be read. The heading of
 * each table matches as well and proves that the table was read. tcp6 is missing where IPv6 is off.
 */
const counted = (pattern: string): string =>
  `set -- /proc/net/tcp; [ ! -e /proc/net/tcp6 ] || set -- "$@" /proc/net/tcp6
t=$# n=0; set -- $(grep -hc -e local_address -e ${quote(pattern)} "$@" 2>/dev/null)
for c do case $c in 0|*[!0-9]*) t=;; *) n=$((n + c - 1));; esac; done
[ $# = "$t" ] || n=`;

/** State 0A is LISTEN. The local address precedes the port. */
function listening(port: number): string {
  return `else ${counted(`:${hexPort(port)} [0-9A-F]*:0000 0A `)}
case $n in 0) c=refused;; '') c='no tool to connect with';; *) c=connected;; esac`;
}

const hexPort = (port: number): string => port.toString(16).toUpperCase().padStart(4, '0');

/** States 01 to 06 are connections that are open, opening or closing. */
export function drained(condition: Of<'drained'>): string {
  const pattern = `^ *[0-9]*: [0-9A-F]*:${hexPort(condition.port)} [0-9A-F]*:[0-9A-F]* 0[1-6] `;
  return `${counted(pattern)}
seen="\${n:-unknown} connections to port ${condition.port}"; [ "$n" = 0 ]`;
}

/** Uses curl or wget. busybox's wget verifies nothing, so it is not used if verification is required. */
export function http(condition: Of<'http'>): string {
  const { url, verifyTls, body, search, caFile, serverName } = condition;
  const limit = seconds(condition.timeoutMs);
  const target = quote(url);
  const ca = (flag: string): string => (caFile === undefined ? '' : `${flag}${quote(caFile)} `);
  const isOther = serverName !== undefined;
  const wgetFlags = `$w ${verifyTls && !isOther ? ca('--ca-certificate=') : '--no-check-certificate '}`;
  const curlFlags = verifyTls ? ca('--cacert ') : '-k ';
  const curlTarget = isOther ? reachedAs(url, serverName) : target;
  const busybox =
    url.startsWith('https:') && verifyTls && !isOther
      ? `e='busybox wget cannot verify TLS: install curl'; h=`
      : `e=$(wget -q -S -O - ${wgetFlags}${target} 2>&1 >/dev/null); h=$(wget -q -O - ${wgetFlags}${target} 2>/dev/null)`;
  const wantedBody =
    body === undefined ? '' : `\n[ "$h" = ${quote(body.trimEnd())} ] || { c=1; seen="$seen, another body"; }`;
  const wantedLine =
    search === undefined
      ? ''
      : `\n[ $c = 1 ] || printf '%s\\n' "$h" | grep -Eq -e ${quote(search)} || { c=1; seen="$seen, no match"; }`;
  const bodyWhite = body === undefined ? '' : `\nh=\${h%"\${h##*[![:space:]]}"}`;
  return `if command -v curl >/dev/null 2>&1; then h=$(curl -q -g -sS ${curlFlags}-m ${limit} -w ' %{http_code}' ${curlTarget} 2>&1); s=\${h##* } h=\${h% *} e=\${h%%'\nMore details here:'*}
elif ! command -v wget >/dev/null 2>&1; then s=000 e='neither curl nor wget is installed' h=
else ${wgetLimit(limit)}
if wget --version 2>/dev/null | grep -q GNU; then e=$(wget -nv -S -O /dev/null --max-redirect=0 -t 1 ${wgetFlags}${target} 2>&1); h=$(wget -q -O - --max-redirect=0 -t 1 ${wgetFlags}${target} 2>/dev/null)
else ${busybox}; fi
s=$(printf '%s\\n' "$e" | sed -n 's/.*HTTP\\/[0-9.]* \\([0-9][0-9][0-9]\\).*/\\1/p' | sed -n '$p'); s=\${s:-000}; fi
c=0 seen="status $s"; [ "$s" != 000 ] || seen="no answer: $e"
case $s in ${condition.statuses.length === 0 ? 'none' : condition.statuses.join('|')}) ;; *) c=1;; esac${bodyWhite}${wantedBody}${wantedLine}
[ $c = 0 ]`;
}

/** Connects to the same server under another name. Bypasses proxies, because a proxy would resolve that name itself. */
function reachedAs(url: string, name: string): string {
  const { hostname, pathname, port, protocol, search } = new URL(url);
  const at = port === '' ? (protocol === 'https:' ? '443' : '80') : port;
  return `--noproxy '*' --connect-to ${quote(`::${hostname}:${at}`)} ${quote(`${protocol}//${endpointText(name, at)}${pathname}${search}`)}`;
}
