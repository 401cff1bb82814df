import { get } from 'node:http';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, createSecureContext } from 'node:tls';
import { awakeClock, patienceMs } from '../clients/clock.ts';
import type { ClientLine } from './steady.ts';

/**
 * Usage: `node steady-program.js HTTPS_URL RATE TLS_EVERY [SERVERS_URL]`. Sends requests to an API at a steady rate,
 * each over a new connection.
 *
 * One of TLS_EVERY requests uses TLS. The others are plain, which costs a fifth of the processor time and makes no
 * difference for a balancer that only forwards bytes. An API server answers them with 400, because it expects TLS.
 *
 * Prints a line of JSON for each lost request and for each change of the server list at SERVERS_URL. When stdin ends,
 * it waits for open requests and prints the totals.
 */
const [url = '', rate = '', every = '', serversUrl] = process.argv.slice(2);
const { hostname, port, pathname } = new URL(url);
const perSecond = Number(rate);
const tlsEvery = Number(every);
const clock = awakeClock();
/**
 * The maximum number of open requests. If answers are missing for long, the rate drops, so that the servers are not
 * overloaded.
 */
const mostOpen = 100;
const tickMs = 10;
const watchMs = 200;
/**
 * One context for all requests, because each new one reads the machine's certificate authorities. Sessions are resumed,
 * as in a browser.
 */
const secureContext = createSecureContext();
const message = `GET ${pathname} HTTP/1.1\r\nHost: ${hostname}\r\nConnection: close\r\n\r\n`;

const from = Date.now();
let skipped = 0;
let asked = 0;
let answered = 0;
let open = 0;
let lastAnswer = from;
let longestGapMs = 0;
let session: Buffer | undefined;
let ending = false;

function report(line: ClientLine): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

function gapUntil(now: number): void {
  longestGapMs = Math.max(longestGapMs, now - lastAnswer);
  lastAnswer = now;
}

/** Opens a connection and calls `ready` when a request can be written. */
function connected(withTls: boolean, ready: (socket: Socket) => void): Socket {
  const place = { host: hostname, port: Number(port) };
  if (!withTls) {
    const socket = connect({ ...place, noDelay: true });
    return socket.once('connect', () => ready(socket));
  }
  const resumed = session === undefined ? {} : { session };
  const socket = connectTls({ ...place, rejectUnauthorized: false, secureContext, ...resumed });
  socket.on('session', (one) => (session = one));
  return socket.once('secureConnect', () => ready(socket));
}

function ask(): void {
  const at = Date.now();
  const withTls = asked % tlsEvery === 0;
  const socket = connected(withTls, (one) => one.write(message));
  asked++;
  open++;
  let status: string | undefined;
  let why = 'closed without an answer';
  const cancelLimit = clock.after(patienceMs, () => {
    why = `no answer within ${patienceMs} ms`;
    socket.destroy();
  });
  socket.once('data', (data: Buffer) => {
    status = data.toString('latin1', 9, 12);
    why = `status ${status}`;
    socket.destroy();
  });
  socket.on('error', (error) => {
    if (status === undefined) why = error.message;
  });
  socket.once('close', () => {
    cancelLimit();
    const until = Date.now();
    open--;
    if (status === '200' || (status === '400' && !withTls)) {
      answered++;
      gapUntil(until);
    } else report({ type: 'lost', at, until, why });
    if (ending && open === 0) end();
  });
}

function end(): void {
  const until = Date.now();
  gapUntil(until);
  report({ type: 'end', from, until, asked, answered, longestGapMs });
}

const asking = setInterval(() => {
  const due = Math.floor(((Date.now() - from) * perSecond) / 1000) - asked - skipped;
  const now = Math.max(0, Math.min(due, mostOpen - open));
  skipped += due - now;
  for (let count = 0; count < now; count++) ask();
}, tickMs);

let up: string | undefined;
function lookAtServers(watched: string): void {
  const changed = (text: string): void => {
    if (text === up) return;
    up = text;
    report({ type: 'servers', at: Date.now(), up: [...text.matchAll(/(\S+)=1\b/g)].map(([, name = '']) => name) });
  };
  const request = get(watched, { timeout: patienceMs, agent: false }, (response) => {
    let text = '';
    response.on('data', (chunk: Buffer) => (text += chunk.toString()));
    // 408 means that this process was too slow to send its request, which says nothing about the servers.
    response.on('end', () => response.statusCode === 408 || changed(text));
    response.on('error', () => changed(''));
  });
  request.on('timeout', () => request.destroy());
  request.on('error', () => changed(''));
}
const watching = serversUrl === undefined ? undefined : setInterval(() => lookAtServers(serversUrl), watchMs);

process.stdin.resume();
process.stdin.once('end', () => {
  ending = true;
  clearInterval(asking);
  clearInterval(watching);
  if (open === 0) end();
});
