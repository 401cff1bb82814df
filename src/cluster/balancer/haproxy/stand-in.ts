import { bindsIn } from './config.ts';
import { withBinds } from './lines.ts';
import { podLayout } from '../../model/balancer-layout.ts';

/**
 * A stand-in keeps the port of a node open while its balancer is replaced. It takes the open listener over from the
 * running haproxy, and the next one takes it over from there ("-x", https://docs.haproxy.org/3.2/management.html#3).
 * The manifest and the unit of the balancer name its socket, too.
 */
export const standIn = {
  /** The name of its transient unit and of its container. */
  name: 'hlb-stand-in',
  configName: '.stand-in.cfg',
  socket: `${podLayout.socketDirectory}/stand-in.sock`,
  healthPort: 16445,
  /** Where it listens if the balancer cannot hand over its listener. */
  port: 16446,
  /** How long it then keeps its connections after a stop: longer than hlb-drain takes. */
  drainSeconds: 75,
} as const;

/**
 * Returns the configuration of a stand-in: that of the balancer, with its own socket and health port. If the stand-in starts
 * as root, it becomes the user of the pod or of the service before it accepts a connection.
 */
export function standInConfig(balancerConfig: string, inContainer: boolean): string {
  const [user, group] = inContainer ? ['uid 99', 'gid 99'] : ['user haproxy', 'group haproxy'];
  // ctr gives a container 1024 open files, and haproxy needs two for each connection. Limits below "defaults" are those of frontends.
  const limited = (limit: string, at: number, text: string): string =>
    inContainer ? String(Math.min(Number(limit), at < text.indexOf('\ndefaults\n') ? 480 : 460)) : limit;
  // The balancer that is replaced may be unable to hand over the port of its metrics.
  const isNeeded = (section: string): boolean => section === 'frontend api' || section === 'frontend health';
  return withBinds(balancerConfig, standIn.name, ({ section, text }) => (isNeeded(section) ? text : undefined))
    .replace(/^ {2}stats socket \S+/m, `  ${user}\n  ${group}\n  stats socket ${standIn.socket} ${user}`)
    .replaceAll(/(?<=^ {2}maxconn )\d+/gm, limited)
    .replace(/^ {2}hard-stop-after .*/m, '  hard-stop-after 30s')
    .replace(/(?<=^frontend health\n {2}bind ).*/m, `127.0.0.1:${standIn.healthPort}`);
}

/**
 * For a balancer without a socket: moves the configuration of a stand-in to a port of its own, and returns the rule of iptables
 * that sends new connections there. Sharing the port would need the balancer's user, and would reset the connections that
 * wait in its queue when it ends.
 */
export function standInBeside(config: string): { readonly config: string; readonly rule: readonly string[] } {
  const port = bindsIn(config)[0]?.split(':').at(-1);
  const own = `127.0.0.1:${standIn.port}`;
  return {
    config: config
      .replace(/^frontend api\n( {2}bind .*\n)+/m, `frontend api\n  bind ${own}\n`)
      .replace(/hard-stop-after .*/, `hard-stop-after ${standIn.drainSeconds}s`),
    rule: `OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport ${port} -j DNAT --to-destination ${own}`.split(' '),
  };
}
