import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type BalancerConfig, renderConfig, sessionsScript } from '../../../../src/cluster/balancer/haproxy/config.ts';
import { apiServer } from '../../../rig/answering.ts';
import { askHaproxy } from '../../../rig/haproxy-socket.ts';
import { needs } from '../../../rig/selection.ts';

const binary = ['/usr/sbin/haproxy', '/usr/local/sbin/haproxy'].find((path) => existsSync(path));

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Runs haproxy with these two servers until the test ends. `shows` waits for an answer of /hlb-servers. */
async function runBalancer(one: { readonly port: number }, other: { readonly port: number }) {
  const directory = mkdtempSync(join(tmpdir(), 'hlb-sessions-'));
  const [port, healthPort] = [await freePort(), await freePort()];
  const config: BalancerConfig = {
    servers: [
      { name: 'cp1', address: '127.0.0.1', port: one.port },
      { name: 'cp2', address: '127.0.0.1', port: other.port },
    ],
    bind: '127.0.0.1',
    port,
    healthPort,
    socket: join(directory, 'admin.sock'),
    stateFile: join(directory, 'servers.state'),
    maxConnections: 100,
    aliveStatuses: [200],
    scriptFile: join(directory, sessionsScript.name),
  };
  writeFileSync(config.stateFile, '1\n');
  writeFileSync(join(directory, sessionsScript.name), sessionsScript.text);
  writeFileSync(join(directory, 'haproxy.cfg'), renderConfig(config));
  const child = spawn(binary ?? '', ['-W', '-db', '-f', join(directory, 'haproxy.cfg')], { stdio: 'ignore' });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await ended;
    rmSync(directory, { recursive: true });
  });
  const shows = async (servers: string): Promise<void> => {
    const url = `http://127.0.0.1:${healthPort}/hlb-servers`;
    while ((await (await fetch(url).catch(() => undefined))?.text()) !== servers) await sleep(100);
  };
  const setFirst = (state: string) => askHaproxy(config.socket, `set server apiservers/cp1 state ${state}`);
  return { port, shows, setFirst };
}

/** Starts a proxy that delays each connection to a server. Its `ms` and `target` can be changed. */
async function delayed(target: { readonly port: number }, ms: number, port?: number) {
  const settings = { port: port ?? (await freePort()), ms, target };
  const proxy = createServer((client) => {
    client.on('error', () => undefined);
    setTimeout(() => {
      const server = createConnection(settings.target.port, '127.0.0.1');
      pipeline(client, server, client).catch(() => server.destroy());
    }, settings.ms);
  });
  proxy.listen(settings.port, '127.0.0.1');
  onTestFinished(() => void proxy.close());
  return settings;
}

/** Sends requests for 4 s, which spans a health check, and returns the distinct status codes and error codes. */
async function answersAt(port: number): Promise<readonly unknown[]> {
  const options = { host: '127.0.0.1', port, path: '/readyz', rejectUnauthorized: false, agent: false };
  const request = () =>
    new Promise((resolve) => {
      get(options, (response) => resolve(response.resume().statusCode)).on('error', ({ code }: NodeJS.ErrnoException) =>
        resolve(code),
      );
    });
  return [...new Set(await Promise.all(Array.from({ length: 20 }, (_, at) => sleep(at * 200).then(request))))];
}

/** Starts an API server whose /readyz lists these checks as failed. */
function failing(...checks: readonly string[]) {
  const lines = checks.map((check) => `[-]${check} failed: reason withheld`);
  return apiServer('127.0.0.1', 500, ['[+]ping ok', ...lines, 'readyz check failed'].join('\n'));
}

describe('a running haproxy without a server that is up', needs('haproxy', binary !== undefined), () => {
  /** By default, the other server refuses connections. */
  async function balancerFor(server: { readonly port: number }, other = { port: 1 }): Promise<number> {
    const { port, shows } = await runBalancer(server, other);
    await shows('0 cp1=0 cp2=0');
    return port;
  }

  it('uses an API server that is too slow for its checks, and never one that has only half joined', async () => {
    const [slow, halfJoined] = [await delayed(await apiServer(), 3000), await apiServer('127.0.0.1', 403)];
    expect(await answersAt(await balancerFor(slow, halfJoined))).toEqual([200]);
  });

  it('uses an API server that is waiting for etcd', async () => {
    const port = await balancerFor(await delayed(await failing('etcd', 'etcd-readiness'), 500));
    expect(await answersAt(port)).toEqual([500]);
  });

  it('does not use an API server that has not answered a check in time since it started', async () => {
    const stopped = { port: await freePort() };
    const port = await balancerFor(stopped);
    await delayed(await apiServer(), 3000, stopped.port);
    await sleep(3000);
    expect(await answersAt(port)).toEqual(['ECONNRESET']);
  });

  it.each(['poststarthook/rbac/bootstrap-roles', 'informer-sync'])(
    'does not use an API server that is waiting for etcd and has not passed %s, even if later checks time out',
    async (check) => {
      const starting = await delayed(await failing('etcd', check), 0);
      const port = await balancerFor(starting);
      starting.ms = 3000;
      await sleep(3000);
      expect(await answersAt(port)).toEqual(['ECONNRESET']);
    },
  );
});

describe('open sessions of a running haproxy', needs('haproxy', binary !== undefined), () => {
  async function sessionAt(port: number) {
    const session = connect({ port, host: '127.0.0.1', rejectUnauthorized: false });
    const closed = new Promise((resolve) => session.on('error', () => undefined).once('close', resolve));
    await once(session, 'secureConnect');
    return { session, closed };
  }

  it('live on while every API server fails its check, and end when theirs stays down and another one is up', async () => {
    const [one, other] = [await apiServer(), await apiServer('127.0.0.1', 500)];
    const { port, shows } = await runBalancer(one, other);
    await shows('1 cp1=1 cp2=0');
    const { session, closed } = await sessionAt(port);
    one.say(500);
    await shows('0 cp1=0 cp2=0');
    await sleep(7000);
    expect(session.closed).toBe(false);
    other.say(200);
    await shows('1 cp1=0 cp2=1');
    expect(session.closed).toBe(false);
    await closed;
  });

  it.each([
    { seconds: 5, state: 'is slow', isDrained: false, check: 'etcd' },
    { seconds: 5, state: 'is drained and fails for another reason', isDrained: true, check: 'log' },
    { seconds: 20, state: 'is slow and was drained when it failed', isDrained: true, check: 'etcd' },
  ])('end after $seconds s if their server $state', async ({ seconds, isDrained, check }) => {
    const [one, other] = [await delayed(await apiServer(), 0), await apiServer('127.0.0.1', 500)];
    const { port, shows, setFirst } = await runBalancer(one, other);
    await shows('1 cp1=1 cp2=0');
    const { closed } = await sessionAt(port);
    other.say(200);
    await shows('2 cp1=1 cp2=1');
    if (isDrained) await setFirst('drain');
    one.target = await failing(check);
    const began = performance.now();
    await Promise.race([closed, sleep(10_000)]);
    await setFirst('ready');
    await closed;
    const passed = (performance.now() - began) / 1000;
    expect(passed).toBeGreaterThan(seconds - 1);
    expect(passed).toBeLessThan(seconds + 14);
  });
});
