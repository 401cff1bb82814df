import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { hostOf } from '../../core/address.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';

export interface TunnelSpec {
  /** The port on 127.0.0.1; 0 for any free one. */
  readonly port: number;
  /** The hosts to go through, in the order to try them. */
  readonly hosts: readonly Pick<Shell, 'connection'>[];
  /** The URL of the API as those hosts use it. That is a balancer, so the tunnel outlasts restarts of API servers. */
  readonly endpoint: string;
  readonly warn: (message: string) => void;
  /** Closes the tunnel with all its connections. */
  readonly signal: AbortSignal;
}

/**
 * Forwards a local port over hlb's own connections, so it works wherever a playbook does: with ProxyJump, ProxyCommand
 * and ssh_config. TLS stays between the client and the API server. Returns the local URL.
 */
export async function openTunnel({ port, hosts, endpoint, warn, signal }: TunnelSpec): Promise<Result<string, string>> {
  const url = new URL(endpoint);
  const to = { host: hostOf(url), port: Number(url.port || 443) };
  const sockets = new Set<Socket>();
  let order = hosts;

  const forward = async (socket: Socket): Promise<void> => {
    for (const host of order) {
      const connection = await host.connection();
      const stream = connection.ok ? await connection.value.forward(to) : connection;
      if (stream.ok) return void pipeline(socket, stream.value, socket, () => socket.destroy());
      if (signal.aborted) return;
      warn(stream.error.message);
      order = [...order.filter((other) => other !== host), host];
    }
    socket.destroy();
  };

  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy());
    void forward(socket);
  });
  signal.addEventListener('abort', () => {
    for (const socket of sockets) socket.destroy();
  });
  try {
    await once(server.listen({ host: '127.0.0.1', port, signal }), 'listening', { signal });
  } catch (error) {
    return err(messageOf(error));
  }
  const address = server.address();
  return ok(`https://127.0.0.1:${typeof address === 'object' ? address?.port : port}`);
}
