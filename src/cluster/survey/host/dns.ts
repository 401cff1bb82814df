import { command, wait } from '../../../host/ask.ts';
import type { CommandQuery, WaitQuery } from '../../../host/observation.ts';

/**
 * Sends the query `$2` to the server `$1`, and makes the bytes of the response's header the arguments. Hosts need not have
 * dig, but they have bash. https://www.rfc-editor.org/rfc/rfc1035#section-4.1
 */
const exchange = String.raw`exec 3<>"/dev/udp/$1/53" || exit
printf "$2" | dd bs=512 iflag=fullblock status=none >&3
# shellcheck disable=SC2046
set -- $(timeout 1 dd bs=512 count=1 status=none <&3 | od -An -tu1 -N8)`;

/** Returns the bytes of a query, as a format of printf. */
function packetOf(name: string, type: number): string {
  const labels = name.split('.').filter((label) => label !== '');
  const question = labels.flatMap((label) => [label.length, ...Buffer.from(label)]);
  const bytes = [0x68, 0x6c, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...question, 0, 0, type, 0, 1];
  return bytes.map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
}

/**
 * Waits for a response without an error and with a record. Each try comes from another port, so it may reach another pod. The
 * Service has an address of the cluster's first family, as the DNS server has.
 */
export function dnsQuery(server: string, domain: string, seconds: number): WaitQuery {
  const packet = packetOf(`kubernetes.default.svc.${domain}`, server.includes(':') ? 28 : 1);
  const script = `${exchange}\n[ $# = 8 ] && [ $(($4 % 16)) = 0 ] && [ $8 != 0 ]`;
  return wait(
    { kind: 'command', argv: ['bash', '-c', script, 'bash', server, packet], code: 0 },
    { timeoutMs: Math.max(seconds, 2) * 1000, intervalMs: 200 },
  );
}

/** Asks all servers at once, and prints those that answer that the name does not exist. */
export function unknownNameQuery(servers: readonly string[], name: string): CommandQuery {
  const script = `packet=$1; shift
for server; do (set -- "$server" "$packet"
${exchange}
[ $# = 8 ] && [ $(($4 % 16)) = 3 ] && echo "$server") & done; wait`;
  return command(['bash', '-c', script, 'bash', packetOf(name, 1), ...servers], { answers: 'any' });
}
