import { waitingScript } from '../../../host/condition-script.ts';
import type { Condition } from '../../../host/condition.ts';
import { endpointText } from '../../../core/address.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { withBinds } from './lines.ts';
import { listenersIn } from './parse.ts';

// "haproxy -c" neither binds a port nor raises the limit of open files, and accepts rules that reject every client. A reload
// that fails in these ways costs connections, so a second haproxy tries the configuration first, beside the balancer.

/** The port on which it accepts connections to the API. */
export const testPort = 16447;

export interface TestPlace {
  readonly address: string;
  readonly port: number;
}

/** Returns the configuration of the test. It binds the new ports of `next`, and none that the balancer holds with `current`. */
export function testConfig(next: string, current: string, { address, port }: TestPlace): string {
  const listeners = (text: string) => listenersIn({ path: '', text });
  const held = listeners(current);
  let hasApi = false;
  const config = withBinds(next, `hlb-test-${port}`, ({ section, text }) => {
    if (section === 'frontend api' && !hasApi) {
      hasApi = true;
      return `bind ${endpointText(address, port)}`;
    }
    const own = listeners(`listen one\n${text}`);
    const isNew = own.length > 0 && !own.some((one) => held.includes(one));
    return isNew && section !== 'frontend health' ? text : undefined;
  });
  // It must leave the balancer's sockets alone, and the saved states of the servers may be old.
  return config.replaceAll(/^\s*(stats\s+socket|server-state-file|load-server-state-from-file)\s.*\n/gm, '');
}

export interface TestRun extends TestPlace {
  /** Shell words that run a program as the balancer runs: with its binary, its user and its limits. */
  readonly launcher: string;
  /** Both as haproxy sees them. */
  readonly configFile: string;
  readonly pidFile: string;
  readonly until: Condition;
  readonly timeoutMs: number;
}

/** Returns a script that starts the test, waits for the condition, and ends the test. haproxy's errors go to stderr. */
export function testScript({ launcher, configFile, pidFile, address, port, until, timeoutMs }: TestRun): string {
  const waiting = (condition: Condition, ms: number) =>
    waitingScript({ until: condition, timeoutMs: ms, delayMs: 0, intervalMs: 200 });
  const kill = quoteAll(['sh', '-c', 'read -r pid <"$1" && kill -9 "$pid"', 'sh', pidFile]);
  return `trap '' HUP PIPE
said=$(${launcher} ${quoteAll(['haproxy', '-D', '-p', pidFile, '-f', configFile])} 2>&1) || {
printf '%s\\n' "$said" | grep -F '[ALERT]' >&2 || printf '%s\\n' "$said" >&2
exit 1
}
stop() {
${launcher} ${kill}
${waiting({ kind: 'tcp', host: address, port, open: false, timeoutMs: 1000 }, 5000)}}
trap stop EXIT
trap 'exit 1' INT TERM
${waiting(until, timeoutMs)}[ $met = 1 ] && exit 0
printf '%s: %s\\n' ${quote('haproxy starts with this configuration, but the API does not answer through it')} "$seen" >&2
exit 1
`;
}
