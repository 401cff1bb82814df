import type { NeededPort, Probe } from '../../ports.ts';
import { command } from '../../../../host/ask.ts';
import type { CommandQuery } from '../../../../host/observation.ts';
import { quoteAll } from '../../../../host/quote.ts';

const script = (text: string, timeoutMs: number): CommandQuery =>
  command(['/bin/sh', '-c', text], { timeoutMs, answers: 'any' });

const unitOf = ({ protocol, port }: NeededPort): string => `hlb-port-${protocol}-${port}`;
const stopListeners = "systemctl stop 'hlb-port-*'";

/**
 * Lets systemd listen on the ports, since the REJECT of iptables looks like a port without a program. The listeners are
 * transient units that end after five minutes at the latest. One for UDP ends with the first datagram.
 */
export function listening(ports: readonly NeededPort[]): CommandQuery {
  const starts = ports.map((one) => {
    const mode = one.protocol === 'tcp' ? '--accept' : '--datagram';
    return `systemd-run --quiet --collect --unit=${unitOf(one)} --property=RuntimeMaxSec=300 --property=StandardError=null systemd-socket-activate ${mode} --listen=${one.port} /bin/true || exit`;
  });
  const waits = ports.map(({ port, protocol }) => {
    const line = `:${port.toString(16).toUpperCase().padStart(4, '0')} 0*:0000 `;
    return `until grep -qs '${line}' /proc/net/${protocol} /proc/net/${protocol}6; do [ $((n += 1)) -lt 100 ] || exit; sleep 0.1; done`;
  });
  return script([stopListeners, ...starts, 'n=0', ...waits].join('\n'), 60_000);
}

const atOnce = 32;

/** Prints the number of each probe and its outcome. A second try covers a lost packet, and a host that is short of time. */
function probing(probes: readonly Omit<Probe, 'to'>[]): string {
  const calls = probes.map(
    ({ address, port, protocol }, index) =>
      `${protocol} ${quoteAll([String(index), address, String(port)])} &${index % atOnce === atOnce - 1 ? ' wait' : ''}`,
  );
  return `export LC_ALL=C
tcp() { for seconds in 2 4; do said=$(timeout $seconds bash -c 'exec 3<>"/dev/tcp/$1/$2"' bash "$2" "$3" 2>&1); code=$?; [ $code = 124 ] || break; done
case $code:$said in 0:*) echo "$1 open";; 124:*) echo "$1 dropped";; *refused*) echo "$1 refused";;
*'No route'*|*unreachable*|*'not permitted'*|*'Permission denied'*) echo "$1 rejected";; esac; }
udp() { bash -c 'for n in 1 2 3; do echo hlb >"/dev/udp/$1/$2"; sleep 0.1; done' bash "$2" "$3" && echo "$1 sent"; }
${calls.join('\n')}
wait`;
}

const limitFor = (probes: readonly unknown[]): number => 60_000 + Math.ceil(probes.length / atOnce) * 8000;

export const probed = (probes: readonly Probe[]): CommandQuery => script(probing(probes), limitFor(probes));

/** Connects to the host's own ports, names the listeners that got no datagram, and stops all listeners. */
export function closed(address: string, ports: readonly NeededPort[]): CommandQuery {
  const own = ports.filter(({ protocol }) => protocol === 'tcp').map((one) => ({ ...one, address }));
  const silent = ports
    .filter(({ protocol }) => protocol === 'udp')
    .map((one) => `! systemctl is-active --quiet ${unitOf(one)} || echo 'silent ${one.port}'`);
  return script([probing(address === '' ? [] : own), ...silent, stopListeners].join('\n'), limitFor(own));
}
