import { Agent as PlainAgent, request as plainRequest } from 'node:http';
import { type ClientHttp2Session, connect, constants } from 'node:http2';
import { Agent as TlsAgent, request as tlsRequest } from 'node:https';
import type { SecureContext } from 'node:tls';
import type { AwakeClock } from './clock.ts';

/** Where requests go. */
export interface Target {
  /** Such as `https://127.0.0.1:16443`. */
  readonly origin: string;
  /** What an API server needs. Without it, requests use plain HTTP. */
  readonly api?: { readonly secureContext: SecureContext; readonly token: string };
  readonly clock: AwakeClock;
  readonly limitMs: number;
}

type End =
  | { readonly status: number; readonly body: string }
  | { readonly lost: 'refused' | 'cut' | 'failed'; readonly why: string };

/** How a request ended, and for how long the client waited. */
export type Outcome = End & { readonly ms: number };

export interface Request {
  readonly path: string;
  /** Makes the request a POST. */
  readonly json?: unknown;
  /** For an answer of status 200 that lasts, such as a watch. The wait then ends with the head of the answer. */
  readonly stream?: {
    readonly onText: (text: string) => void;
    readonly limitMs: number;
    /** Ends the request as if the answer were complete. */
    readonly signal: AbortSignal;
  };
}

/** Every API server's certificate has this name, whatever address leads to it. */
const servername = 'kubernetes';

/**
 * Classifies an error of the connection. A balancer without a live server accepts a connection and closes it before the
 * TLS handshake ends. That counts as refused, like a closed port: no server got the request.
 */
function lossOf(error: NodeJS.ErrnoException, connected: boolean): End {
  const why = error.code ?? error.message;
  if (connected) return { lost: 'cut', why };
  const refusals = ['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'EHOSTUNREACH', 'ENETUNREACH'];
  return { lost: refusals.includes(why) ? 'refused' : 'failed', why };
}

const silence = (ms: number): End => ({ lost: 'failed', why: `no complete answer within ${ms} ms` });

/**
 * Sends one request over a new HTTP/1.1 connection. After the answer, it closes the connection without a reset, which could
 * leave a conntrack entry for minutes. That entry would send a later connection from the same port to the same server,
 * even after the server has left its Service.
 * https://github.com/kubernetes/kubernetes/issues/101607
 */
export function overNewConnection(target: Target, { path, json, stream }: Request): Promise<Outcome> {
  const { origin, api, clock, limitMs } = target;
  return new Promise((resolve) => {
    const began = clock.now();
    let waited: number | undefined;
    let connected = false;
    // Without keepAlive, Node closes the socket before the server's close_notify arrives, which causes the reset.
    const agent = new (api ? TlsAgent : PlainAgent)({ keepAlive: true, timeout: limitMs });
    const common = { agent, method: json === undefined ? 'GET' : 'POST' };
    const secure = api && {
      ...common,
      servername,
      secureContext: api.secureContext,
      headers: { authorization: `Bearer ${api.token}`, 'content-type': 'application/json' },
    };
    const request = secure === undefined ? plainRequest(origin + path, common) : tlsRequest(origin + path, secure);
    const end = (how: End): void => {
      cancelLimit();
      stream?.signal.removeEventListener('abort', leave);
      resolve({ ...how, ms: waited ?? clock.now() - began });
      request.destroy();
    };
    const leave = (): void => end({ status: 200, body: '' });
    let cancelLimit = clock.after(limitMs, () => end(silence(limitMs)));
    stream?.signal.addEventListener('abort', leave);
    request.on('socket', (socket) => socket.once(api ? 'secureConnect' : 'connect', () => (connected = true)));
    request.on('error', (error) => end(lossOf(error, connected)));
    request.on('response', (response) => {
      const status = response.statusCode ?? 0;
      let body = '';
      response.setEncoding('utf8');
      if (stream !== undefined && status === 200) {
        waited = clock.now() - began;
        cancelLimit();
        cancelLimit = clock.after(stream.limitMs, () => end(silence(stream.limitMs)));
        response.on('data', stream.onText);
      } else response.on('data', (text: string) => (body += text));
      response.on('error', (error) => end(lossOf(error, true)));
      response.on('end', () => {
        end({ status, body });
        // The agent would destroy a socket that has ended before it gets it back.
        setImmediate(() => request.socket?.end());
      });
    });
    request.end(json === undefined ? undefined : JSON.stringify(json));
  });
}

interface Connection {
  readonly session: ClientHttp2Session;
  connected: boolean;
  error?: Error;
}

export interface LastingConnection {
  readonly get: (path: string) => Promise<Outcome>;
  readonly close: () => void;
}

/**
 * Sends requests over one HTTP/2 connection, as client-go does. After a GOAWAY, open requests finish on the old connection
 * and later ones use a new one. A request that crossed the GOAWAY moves there too, because the server has declared that
 * it did not process it (https://www.rfc-editor.org/rfc/rfc9113#section-8.7). Nothing else is sent twice.
 */
export function lastingConnection({ origin, api, clock, limitMs }: Target): LastingConnection {
  let current: Connection | undefined;
  const connection = (): Connection => {
    if (current !== undefined && !current.session.closed && !current.session.destroyed) return current;
    const session = connect(origin, api && { servername, secureContext: api.secureContext });
    const opened: Connection = { session, connected: false };
    session.once('connect', () => (opened.connected = true));
    session.on('error', (error: Error) => (opened.error = error));
    current = opened;
    return opened;
  };

  /** A late answer does not end a connection. Only a ping without an answer does, like client-go's health check. */
  const checkHealth = ({ session, connected }: Connection): void => {
    if (!connected || session.destroyed) return session.destroy();
    const cancelLimit = clock.after(limitMs, () => session.destroy());
    session.ping((error) => (error === null || session.destroyed ? cancelLimit() : undefined));
  };

  const send = (path: string, mayMove: boolean): Promise<End> =>
    new Promise((resolve) => {
      const used = connection();
      const stream = used.session.request({ ':path': path, ...(api && { authorization: `Bearer ${api.token}` }) });
      let status: number | undefined;
      let body = '';
      let error: Error | undefined;
      const cancelLimit = clock.after(limitMs, () => {
        resolve(silence(limitMs));
        stream.close(constants.NGHTTP2_CANCEL);
        checkHealth(used);
      });
      stream.on('response', (headers) => (status = headers[':status']));
      stream.on('error', (one: Error) => (error = one));
      stream.setEncoding('utf8').on('data', (text: string) => (body += text));
      stream.on('close', () => {
        cancelLimit();
        if (stream.rstCode === constants.NGHTTP2_REFUSED_STREAM && mayMove) resolve(send(path, false));
        else if (status !== undefined && stream.rstCode === constants.NGHTTP2_NO_ERROR) resolve({ status, body });
        else {
          // A request that waited for its connection gets the error of the connection as its cause.
          const cause = error?.cause instanceof Error ? error.cause : error;
          resolve(lossOf(used.error ?? cause ?? new Error('the connection closed'), used.connected));
        }
      });
    });

  return {
    get: async (path) => {
      const began = clock.now();
      const end = await send(path, true);
      return { ...end, ms: clock.now() - began };
    },
    close: () => current?.session.destroy(),
  };
}
