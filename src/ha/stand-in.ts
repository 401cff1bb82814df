import { defaultPlace } from './balancer-place.ts';
import { bindsIn } from './config.ts';
import { podLayout } from './layout.ts';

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
} as const;

/** Returns the configuration of a stand-in: that of the balancer, with its own socket and health port. */
export function standInConfig(balancerConfig: string): string {
  return (
    balancerConfig
      .replaceAll(/^ {2}stats socket \S+/gm, `  stats socket ${standIn.socket}`)
      // ctr gives a container 1024 open files, and haproxy needs two for each connection.
      .replaceAll(/^ {2}maxconn .*/gm, '  maxconn 480')
      .replaceAll(/^ {2}hard-stop-after .*/gm, '  hard-stop-after 30s')
      .replaceAll(`127.0.0.1:${defaultPlace.healthPort}`, `127.0.0.1:${standIn.healthPort}`)
  );
}

/**
 * For a balancer without a socket: returns the configuration of a stand-in on a port of its own, and the rule of iptables
 * that sends new connections there. Sharing the port would need the balancer's user, and would reset the connections that
 * wait in its queue when it ends.
 */
export function standInBeside(balancerConfig: string): { readonly config: string; readonly rule: readonly string[] } {
  const port = bindsIn(balancerConfig)[0]?.split(':').at(-1);
  const own = `127.0.0.1:${standIn.port}`;
  return {
    config: standInConfig(balancerConfig).replace(/^frontend api\n( {2}bind .*\n)+/m, `frontend api\n  bind ${own}\n`),
    rule: `OUTPUT -t nat -d 127.0.0.1 -p tcp --syn --dport ${port} -j DNAT --to-destination ${own}`.split(' '),
  };
}
