import { once } from 'node:events';
import { createServer as createPlainServer, type RequestListener } from 'node:http';
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2';
import { createServer as createTcpServer, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext, createServer as createTlsServer } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { awakeClock } from '../../clients/clock.ts';
import { type GroupSpec, startGroup } from '../../clients/group.ts';
import { type ClientKind, type ClientTotal, totalsByKind } from '../../clients/report.ts';
import { overNewConnection } from '../../clients/requests.ts';
import { startedAt } from '../../../src/lab/processes.ts';
import { reportTable } from '../../k8s/losses.ts';
import { selfSigned } from '../../rig/certificate.ts';

const certificate = selfSigned('DNS:kubernetes');
const losses = ['refused', 'cut', 'failed', 'throttled', 'missed'] as const;
type Handler = (request: Http2ServerRequest, response: Http2ServerResponse, cutAll: () => void) => void;

async function listen(server: Server): Promise<string> {
  const sockets: Socket[] = [];
  server.on('connection', (socket: Socket) => sockets.push(socket));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${z.object({ port: z.int() }).parse(server.address()).port}`;
}

/** Starts a server for HTTP/1.1 and HTTP/2 with TLS. */
async function serve(handle: Handler) {
  const sockets: Socket[] = [];
  const cutAll = (): void => sockets.splice(0).forEach((socket) => socket.destroy());
  const seen = { requests: 0, sessions: 0 };
  const server = createSecureServer({ ...certificate, allowHTTP1: true }, (request, response) => {
    seen.requests++;
    handle(request, response, request.httpVersionMajor === 2 ? cutAll : () => request.socket.destroy());
  });
  server.on('secureConnection', (socket) => socket.alpnProtocol === 'h2' && sockets.push(socket));
  server.on('session', () => seen.sessions++);
  return { apiOrigin: `https://${await listen(server)}`, seen };
}

function start(spec: Partial<GroupSpec> & Pick<GroupSpec, 'apiOrigin'>) {
  return startGroup({
    via: 'balancer',
    ca: certificate.cert.toString(),
    token: 'secret',
    namespace: 'test',
    writes: false,
    owner: { pid: process.pid, started: startedAt(process.pid) ?? 0 },
    warmUp: false,
    everyMs: 60,
    slowMs: 10_000,
    limitMs: 30_000,
    ...spec,
  });
}

const until = (done: () => boolean): Promise<unknown> => vi.waitUntil(done, { timeout: 30_000, interval: 10 });

/** Runs the two API clients until the server has had some requests. */
async function against(handle: Handler, spec: Partial<GroupSpec> = {}) {
  const { apiOrigin, seen } = await serve(handle);
  const group = start({ apiOrigin, ...spec });
  await until(() => seen.requests >= 8);
  return { totals: await group.stop(), seen };
}

async function briefly(spec: Parameters<typeof start>[0]): Promise<readonly ClientTotal[]> {
  const group = start(spec);
  await sleep(300);
  return group.stop();
}

/** Returns the names of the loss counters that are not zero, for each client. */
function lost(totals: readonly ClientTotal[]): Partial<Record<ClientKind, string>> {
  return Object.fromEntries(totals.map((one) => [one.kind, losses.filter((name) => one[name] > 0).join(' ')]));
}
const both = (counter: string) => ({ balancer: counter, 'balancer-http2': counter });
const status =
  (code: number): Handler =>
  (_, response) =>
    void response.writeHead(code).end();

describe('the clients of the API', () => {
  it('lose nothing on a healthy server, send their token, and keep one HTTP/2 connection', async () => {
    const { totals, seen } = await against((request, response) => {
      response.writeHead(request.headers.authorization === 'Bearer secret' ? 200 : 401).end();
    });
    expect(lost(totals)).toEqual(both(''));
    expect(seen).toEqual({ sessions: 1, requests: totals.reduce((sum, one) => sum + one.requests, 0) });
  });

  it.each<[string, string, Handler]>([
    ['failed', 'the status 500', status(500)],
    ['failed', 'the status 403', status(403)],
    ['throttled', 'the status 429', status(429)],
    ['cut', 'a connection that ends before the answer', (_request, _response, cut) => cut()],
    ['cut', 'a connection that ends within the answer', (_, response, cut) => void response.write('half', cut)],
  ])('count as %s: %s', async (counter, _, handle) => {
    expect(lost((await against(handle)).totals)).toEqual(both(counter));
  });

  it('quote the cause that the API server gives for an error', async () => {
    const answer = JSON.stringify({ kind: 'Status', message: 'etcdserver: leader changed' });
    const { totals } = await against((_, response) => void response.writeHead(500).end(answer));
    const quoted = [expect.stringContaining('failed: status 500 (etcdserver: leader changed)')];
    expect(totals.map((one) => one.examples)).toEqual([quoted, quoted]);
  });

  it('count a request without an answer as failed, and do not send it again', async () => {
    const { totals, seen } = await against(() => undefined, { limitMs: 1000 });
    expect(lost(totals)).toEqual(both('failed'));
    expect(seen.requests).toBeLessThanOrEqual(totals.reduce((sum, one) => sum + one.failed, 0));
    expect(totals[0]?.examples).toEqual([expect.stringMatching(/^[\d:.]+ failed: no complete answer within 1000 ms$/)]);
  });

  it('count a late answer as slow and not as lost', async () => {
    const { totals } = await against((_, response) => void setTimeout(() => response.end(), 150), { slowMs: 100 });
    expect(lost(totals)).toEqual(both(''));
    for (const one of totals) {
      expect(one.slow).toBe(one.requests);
      expect(one.slowestMs).toBeGreaterThan(100);
    }
  });

  it('count a closed port as refused', async () => {
    const server = createTcpServer();
    const address = await listen(server);
    server.close();
    const totals = await briefly({ apiOrigin: `https://${address}`, workloadOrigin: `http://${address}` });
    expect(lost(totals)).toEqual({ ...both('refused'), workload: 'refused' });
  });

  it('count a balancer without servers, which accepts and closes, as refused', async () => {
    const address = await listen(createTcpServer((socket) => socket.destroy()));
    expect(lost(await briefly({ apiOrigin: `https://${address}` }))).toEqual(both('refused'));
  });

  it('close a new connection without a reset, by reading until the server has closed it too', async () => {
    const ends: string[] = [];
    const server = createTlsServer({ ...certificate, allowHalfOpen: true }, (socket) => {
      socket.once('data', () => socket.write('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n'));
      // Only a write after the one that caused a reset fails.
      socket.once('end', () => socket.write('late', () => setTimeout(() => socket.end('later'), 100)));
      socket.on('error', (error: Error) => ends.push(error.message)).on('close', () => ends.push('closed'));
    });
    const api = { secureContext: createSecureContext({ ca: certificate.cert }), token: 'secret' };
    const target = { origin: `https://${await listen(server)}`, api, clock: awakeClock(), limitMs: 30_000 };
    expect(await overNewConnection(target, { path: '/' })).toMatchObject({ status: 200 });
    await until(() => ends.includes('closed'));
    expect(ends).toEqual(['closed']);
  });

  it('count a certificate of another authority as failed', async () => {
    const { apiOrigin } = await serve(status(200));
    expect(lost(await briefly({ apiOrigin, ca: selfSigned().cert.toString() }))).toEqual(both('failed'));
  });

  it('move to a new connection after GOAWAY and lose nothing, not even a request that crossed it', async () => {
    let first: Http2ServerResponse | undefined;
    const { totals, seen } = await against((request, response) => {
      if (request.httpVersionMajor === 1) return void response.end();
      first ??= response;
      const { session, id } = request.stream;
      if (session !== first.stream.session) return void response.end();
      if (id !== 3) return undefined;
      // The second request has arrived, and the GOAWAY declares that only the first is processed.
      session?.goaway(0, 1);
      return void first.end();
    });
    expect(lost(totals)).toEqual(both(''));
    expect(seen.sessions).toBe(2);
  });

  it('do not blame the server for the time in which they could not run', async () => {
    let stalled = false;
    const { totals } = await against(
      (_, response) => {
        if (!stalled) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);
        stalled = true;
        setTimeout(() => response.end(), 20);
      },
      { slowMs: 1500, limitMs: 2000 },
    );
    expect(lost(totals)).toEqual(both(''));
    expect(totals.map((one) => one.slow)).toEqual([0, 0]);
  });

  it('count no loss before their first answer, and every loss after it', async () => {
    let code = 503;
    const { apiOrigin, seen } = await serve((_, response) => void response.writeHead(code).end());
    const group = start({ apiOrigin, warmUp: true });
    const someMore = (from = seen.requests) => until(() => seen.requests > from + 10);
    await someMore();
    code = 200;
    await group.answered;
    code = 429;
    await someMore();
    expect(lost(await group.stop())).toEqual(both('throttled'));
  });

  it('count no loss of a request that was sent before their first answer', async () => {
    let requests = 0;
    const handle: Handler = (_, response) => void (++requests > 1 && response.end());
    const { totals } = await against(handle, { warmUp: true, limitMs: 2000 });
    expect(lost(totals)).toEqual(both(''));
  });

  it('do not wait for open requests after their pod has ended', async () => {
    const { totals } = await against(() => undefined, { owner: { pid: process.pid, started: -1 }, limitMs: 600_000 });
    expect(totals.map((one) => one.requests)).toEqual([0, 0]);
  });

  it('count no loss after their pod has ended', async () => {
    const { totals } = await against(status(500), { owner: { pid: process.pid, started: -1 } });
    expect(lost(totals)).toEqual(both(''));
  });
});

describe('the client of the workload', () => {
  it.each<[string, RequestListener]>([
    ['', (_, response) => response.end('web')],
    ['cut', (request) => request.socket.destroy()],
    ['failed', (_, response) => response.writeHead(502).end()],
  ])('reports the losses "%s"', async (counter, handle) => {
    const { apiOrigin } = await serve(status(200));
    const workloadOrigin = `http://${await listen(createPlainServer(handle))}`;
    const totals = await briefly({ via: 'service', apiOrigin, workloadOrigin });
    expect(lost(totals)).toEqual({ service: '', 'service-http2': '', workload: counter });
  });
});

/** What goes wrong with the third write. */
type Fault = 'nothing' | 'no event' | 'not stored' | 'restore' | 'watch cut' | 'watch ended' | 'history gone';

/** Runs the writes and the watch against a store of ConfigMaps. An object's version is its position in the history. */
async function writesWith(fault: Fault): Promise<readonly ClientTotal[]> {
  const history: string[] = [];
  const stored = new Set(['kube-root-ca.crt']);
  let oldest = 0;
  let watcher: { response: Http2ServerResponse; cut: () => void } | undefined;
  const event = (name: string): string =>
    fault === 'no event' && name === history[2]
      ? ''
      : `${JSON.stringify({ type: 'ADDED', object: { metadata: { name, resourceVersion: `${history.indexOf(name) + 1}` } } })}\n`;
  const create = (name: string): void => {
    const third = history.push(name) === 3;
    if (!(third && fault === 'not stored')) stored.add(name);
    if (third && fault === 'restore') stored.delete(history[1] ?? '');
    if (third && fault === 'history gone') oldest = 3;
    if (third && fault === 'watch cut') watcher?.cut();
    else if (third && (fault === 'watch ended' || fault === 'history gone')) watcher?.response.end();
    else return void watcher?.response.write(event(name));
    watcher = undefined;
  };
  const { apiOrigin } = await serve((request, response, cut) => {
    const { pathname, searchParams } = new URL(request.url, 'https://kubernetes');
    const from = Number(searchParams.get('resourceVersion'));
    if (request.method === 'POST')
      void text(request).then((body) => {
        create(z.object({ metadata: z.object({ name: z.string() }) }).parse(JSON.parse(body)).metadata.name);
        response.writeHead(201).end();
      });
    else if (!pathname.endsWith('/configmaps'))
      response.writeHead(stored.has(pathname.split('/').at(-1) ?? '') ? 200 : 404).end();
    else if (!searchParams.has('watch')) {
      const items = [...stored].map((name) => ({ metadata: { name } }));
      response.end(JSON.stringify({ metadata: { resourceVersion: `${history.length}` }, items }));
    } else if (from < oldest)
      response.end(`${JSON.stringify({ type: 'ERROR', object: { metadata: {}, code: 410 } })}\n`);
    else {
      watcher = { response, cut };
      response.write(history.slice(from).map(event).join(''));
    }
  });
  // The clients wait until their limit for an event that never comes. The pace leaves a busy machine time to answer.
  const group = start({ apiOrigin, writes: true, everyMs: 200, limitMs: fault === 'no event' ? 6000 : 30_000 });
  await until(() => history.length >= 4);
  return (await group.stop()).filter((one) => one.kind === 'write' || one.kind === 'watch');
}

describe('the writes and the watch', () => {
  it.each<[Fault, string, string]>([
    ['nothing', '', ''],
    ['no event', '', 'missed'],
    ['not stored', 'failed missed', ''],
    ['restore', 'missed', ''],
    ['watch cut', '', 'cut'],
    ['watch ended', '', ''],
    ['history gone', '', ''],
  ])('after the fault "%s", report "%s" and "%s"', async (fault, write, watch) => {
    const totals = await writesWith(fault);
    expect(lost(totals)).toEqual({ write, watch });
    expect(Math.max(...totals.map((one) => one.missed))).toBeLessThanOrEqual(1);
    expect(totals[0]?.examples.some((one) => one.includes('listed again'))).toBe(fault === 'history gone');
  });
});

describe('the totals', () => {
  const one = { requests: 10, refused: 1, cut: 2, failed: 3, throttled: 0, slow: 4, missed: 0, examples: [] };
  const reports: readonly ClientTotal[] = [
    { ...one, kind: 'workload', slowestMs: 40 },
    { ...one, kind: 'balancer', slowestMs: 1200, examples: ['10:00:02 cut'] },
    { ...one, kind: 'balancer', slowestMs: 300, examples: ['10:00:01 refused'] },
  ];

  it('add the counts of each kind, and keep the longest wait and the earliest examples', () => {
    expect(totalsByKind(reports)[0]?.examples).toEqual(['10:00:01 refused', '10:00:02 cut']);
    expect(reportTable(reports)).toEqual([
      'client          requests  refused   cut  failed  throttled  missed  slow  slowest',
      'balancer              20        2     4       6          0       0     8    1.2 s',
      'workload              10        1     2       3          0       0     4    0.0 s',
    ]);
  });
});
