import { once } from 'node:events';
import { createServer } from 'node:https';
import { connect, createServer as createTcpServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import {
  findServer,
  openTunnel,
  serverChoices,
  serverOfEach,
  whyRejected,
} from '../../../../src/cli/kubeconfig/server.ts';
import { createTransport } from '../../../../src/host/transport/transport.ts';
import { selfSigned } from '../../../rig/certificate.ts';
import { realClock } from '../../../rig/clock.ts';

const own = selfSigned('IP:127.0.0.1,DNS:kubernetes');
const { signal } = new AbortController();
const options = { ca: own.cert.toString(), timeoutMs: 60_000, signal };
const dead = 'https://127.0.0.1:1';

async function urlOf(server: Server, host = '127.0.0.1'): Promise<string> {
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => void server.close());
  return `https://${host}:${z.object({ port: z.number() }).parse(server.address()).port}`;
}

const answering = (status: number, tls = own): Server =>
  createServer(tls, (_, response) => void response.writeHead(status).end());

describe('the choices of a server', () => {
  const apiServers = ['https://192.0.2.11:6443', 'https://192.0.2.12:6443'];

  it.each(['127.0.0.1', '[::1]', 'localhost'])('leave out the balancer at %s of the nodes', (host) => {
    expect(serverChoices({ endpoint: `https://${host}:16443`, vip: undefined }, apiServers)).toEqual([apiServers]);
  });

  it('begin with the shared endpoint, then the address behind its name', () => {
    const [endpoint, vip] = ['https://api:6443', 'https://192.0.2.10:6443'];
    expect(serverChoices({ endpoint, vip }, apiServers)).toEqual([[endpoint], [vip], apiServers]);
  });
});

describe('the server', () => {
  it('is of the first list that has one, also if it refuses anonymous requests', async () => {
    const [shared, other] = [await urlOf(answering(401)), await urlOf(answering(200))];
    expect(await findServer([[dead], [shared], [other]], options)).toEqual({ ok: true, value: { url: shared } });
  });

  it('is found without waiting for a control plane that is silent', async () => {
    const [silent, url] = [await urlOf(createTcpServer()), await urlOf(answering(200))];
    expect(await findServer([[silent, url]], options)).toEqual({ ok: true, value: { url } });
  });

  it('is verified as "kubernetes" at an address that its certificate lacks', async () => {
    const url = await urlOf(answering(200), '127.0.0.2');
    expect(await findServer([[url]], options)).toEqual({ ok: true, value: { url, tlsName: 'kubernetes' } });
  });

  it('is never one that is dead, not ready, or of another cluster', async () => {
    const urls = [dead, await urlOf(answering(500)), await urlOf(answering(200, selfSigned()))];
    expect(await findServer([urls], options)).toEqual({
      ok: false,
      error: [/ECONNREFUSED/, /not ready/, /self.signed/].map((reason) => expect.stringMatching(reason)),
    });
  });

  it('is none that stays silent', async () => {
    const silent = await urlOf(createTcpServer());
    const found = await findServer([[silent]], { ...options, timeoutMs: 50 });
    expect(found).toEqual({ ok: false, error: [`${silent}: no answer within 0.05 s`] });
  });

  it('must accept the credentials', async () => {
    const credentials = { cert: own.cert.toString(), key: own.key.toString() };
    expect(await whyRejected({ url: await urlOf(answering(200)) }, credentials, options)).toBeUndefined();
    expect(await whyRejected({ url: await urlOf(answering(401)) }, credentials, options)).toContain('found 401');
  });
});

describe('a tunnel', () => {
  const transport = createTransport({ clock: realClock, random: Math.random, onWarning: () => undefined });
  const target = { name: 'cp', connection: 'local', address: 'cp', connectTimeoutMs: 1000 } as const;

  it('goes through the next host when one is lost, and closes its port at the end', async () => {
    const [first, second] = await Promise.all([transport.connect(target, signal), transport.connect(target, signal)]);
    const warnings: string[] = [];
    const ended = new AbortController();
    onTestFinished(() => ended.abort());
    const tunnel = await openTunnel({
      port: 0,
      hosts: [{ connection: async () => first }, { connection: async () => second }],
      endpoint: await urlOf(answering(200)),
      warn: (message) => warnings.push(message),
      signal: ended.signal,
    });
    const answers = async (): Promise<boolean> => tunnel.ok && (await findServer([[tunnel.value]], options)).ok;
    expect(await answers()).toBe(true);
    if (first.ok) await first.value.close();
    expect([await answers(), await answers()]).toEqual([true, true]);
    expect(warnings).toEqual(['The connection to "cp" is closed']);
    ended.abort();
    expect(await answers()).toBe(false);
  });

  it('closes the channel of a client that has gone while the channel was opened', async () => {
    const api = createTcpServer((socket) => socket.resume().on('close', () => api.emit('hung up')));
    const ended = new AbortController();
    onTestFinished(() => ended.abort());
    const connection = async () => {
      client.resetAndDestroy();
      await sleep(200);
      return transport.connect(target, signal);
    };
    const spec = { port: 0, hosts: [{ connection }], warn: () => undefined, signal: ended.signal };
    const tunnel = await openTunnel({ ...spec, endpoint: await urlOf(api) });
    const client = connect(Number(tunnel.ok && new URL(tunnel.value).port), '127.0.0.1');
    await once(api, 'hung up', { signal: AbortSignal.timeout(10_000) });
  });
});

describe('the server of each control plane', () => {
  const controlPlanes = [
    { name: 'cp1', servers: ['https://10.0.0.1:6443', 'https://192.0.2.1:6443'] },
    { name: 'cp2', servers: ['https://10.0.0.2:6443', 'https://192.0.2.2:6443'] },
    { name: 'cp3', servers: ['https://10.0.0.3:6443'] },
  ];

  it('has the kind of address that has answered', () => {
    expect(serverOfEach({ url: 'https://10.0.0.1:6443' }, controlPlanes).get('cp2')).toEqual({
      url: 'https://10.0.0.2:6443',
    });
    expect(Object.fromEntries(serverOfEach({ url: 'https://192.0.2.1:6443' }, controlPlanes))).toMatchObject({
      cp2: { url: 'https://192.0.2.2:6443', tlsName: 'kubernetes' },
      cp3: { url: 'https://10.0.0.3:6443' },
    });
  });

  it('is not needed with a shared endpoint, or with one control plane', () => {
    expect(serverOfEach({ url: 'https://api.example.org:6443' }, controlPlanes).size).toBe(0);
    expect(serverOfEach({ url: 'https://10.0.0.1:6443' }, controlPlanes.slice(0, 1)).size).toBe(0);
  });
});
