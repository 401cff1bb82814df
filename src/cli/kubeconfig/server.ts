import { once } from 'node:events';
import { request } from 'node:https';
import { createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { hostOf } from '../../core/address.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { ofThisCluster } from '../../cluster/model/certificate.ts';
import { isLocalhost } from '../../project/inventory/address.ts';
import { type ControlPlane, firstOk } from './control-planes.ts';

/** The API as this machine reaches it. */
export interface Server {
  readonly url: string;
  /** The name to expect in its certificate, if that lacks the host of the URL. */
  readonly tlsName?: string;
}

/** A client certificate with its private key, as PEM. */
export interface Credentials {
  readonly cert: string;
  readonly key: string;
}

export interface RequestOptions {
  readonly ca: string;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * Returns the URLs that may work from this machine: first those that survive the loss of a control plane, then the
 * control planes. An endpoint on the loopback is the balancer of each node, which only that node reaches.
 */
export function serverChoices(
  { endpoint, vip }: { readonly endpoint: string; readonly vip: string | undefined },
  apiServers: readonly string[],
): readonly (readonly string[])[] {
  const shared = [...new Set([endpoint, vip ?? endpoint])].filter((url) => !isLocalhost(hostOf(new URL(url))));
  return [...shared.map((url) => [url]), apiServers.filter((url) => !shared.includes(url))];
}

/**
 * Returns the server of every control plane if the chosen server is one of several, and otherwise none. Each has the kind of
 * address at which this machine has reached the chosen one. They are not asked, since one that is down now may be needed later.
 */
export function serverOfEach(
  chosen: Server,
  controlPlanes: readonly Pick<ControlPlane, 'name' | 'servers'>[],
): ReadonlyMap<string, Server> {
  const kind = controlPlanes.map(({ servers }) => servers.indexOf(chosen.url)).find((index) => index !== -1);
  if (kind === undefined || controlPlanes.length === 1) return new Map();
  return new Map(
    controlPlanes.map(({ name, servers: [ofNodes = '', ofSsh] }) => [
      name,
      kind === 0 || ofSsh === undefined ? { url: ofNodes } : { url: ofSsh, tlsName: ofThisCluster.serverName },
    ]),
  );
}

/** Asks all URLs at once. Returns a ready API server of this cluster, from the first list that has one. */
export async function findServer(
  choices: readonly (readonly string[])[],
  options: RequestOptions,
): Promise<Result<Server, readonly string[]>> {
  const found = new AbortController();
  const signal = AbortSignal.any([options.signal, found.signal]);
  const attempts = choices.map((urls) => firstOk(urls.map((url) => readyServer({ url }, { ...options, signal }))));
  const errors: string[] = [];
  for (const attempt of attempts) {
    const server = await attempt;
    if (server.ok) {
      found.abort();
      return server;
    }
    errors.push(...server.error);
  }
  return err(errors);
}

async function readyServer(server: Server, options: RequestOptions): Promise<Result<Server, string>> {
  const status = await statusOf(server, '/readyz', options);
  // A cluster without anonymous requests answers 401.
  if (status.ok) return status.value < 500 ? ok(server) : err(`${server.url}: not ready (status ${status.value})`);
  if (status.error.lacksName && server.tlsName === undefined)
    return readyServer({ ...server, tlsName: ofThisCluster.serverName }, options);
  return err(`${server.url}: ${status.error.message}`);
}

/** Returns why the server does not accept the credentials; undefined if it does. Every user but anonymous may read /api. */
export async function whyRejected(
  server: Server,
  credentials: Credentials,
  options: RequestOptions,
): Promise<string | undefined> {
  const status = await statusOf(server, '/api', options, credentials);
  if (!status.ok) return status.error.message;
  return status.value === 200 ? undefined : `expected status 200 for /api, found ${status.value}`;
}

function statusOf(
  { url, tlsName }: Server,
  path: string,
  { ca, timeoutMs, signal }: RequestOptions,
  credentials?: Credentials,
): Promise<Result<number, { readonly message: string; readonly lacksName: boolean }>> {
  return new Promise((resolve) => {
    const name = tlsName === undefined ? {} : { servername: tlsName };
    const options = { ca, ...credentials, ...name, agent: false, timeout: timeoutMs, signal };
    const sent = request(`${url}${path}`, options, (response) => {
      resolve(ok(response.statusCode ?? 0));
      response.destroy();
    });
    sent.on('timeout', () => sent.destroy(new Error(`no answer within ${timeoutMs / 1000} s`)));
    sent.on('error', (error: NodeJS.ErrnoException) => {
      const message = messageOf(error) || (error.code ?? 'no connection');
      resolve(err({ message, lacksName: error.code === 'ERR_TLS_CERT_ALTNAME_INVALID' }));
    });
    sent.end();
  });
}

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
      if (stream.ok) return pipeline(socket, stream.value, socket).catch(() => void stream.value.destroy());
      if (signal.aborted) return;
      warn(stream.error.message);
      order = [...order.filter((other) => other !== host), host];
    }
  };

  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy());
    void forward(socket).finally(() => socket.destroy());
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
