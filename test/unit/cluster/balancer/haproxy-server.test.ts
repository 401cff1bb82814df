import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server as HttpServer } from 'node:http';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { askHaproxy } from '../../../rig/haproxy-socket.ts';
import { localHosts, runPlay } from '../../../rig/run-play.ts';
import { needs } from '../../../rig/selection.ts';
import { freePort } from '../../../rig/sshd.ts';

const binary = ['/usr/sbin/haproxy', '/usr/local/sbin/haproxy'].find((path) => existsSync(path));

describe('haproxy_server, on a running haproxy with two live servers', needs('haproxy', binary !== undefined), () => {
  let directory = '';
  let front = 0;
  let balancer: ChildProcess;
  const servers: HttpServer[] = [];
  const open: Socket[] = [];
  const set = async (server: string, state: string, more: object = {}) => {
    const params = { server, state, backend: 'b', socket: join(directory, 'admin.sock'), timeout: 1, ...more };
    const play = [{ hosts: 'all', gather_facts: false, tasks: [{ name: 'set', haproxy_server: params }] }];
    writeFileSync(join(directory, 'site.yml'), JSON.stringify(play));
    const [found] = (await runPlay(directory)).results('set');
    return found;
  };

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'hlb-server-'));
    writeFileSync(join(directory, 'inventory'), localHosts(1, directory));
    front = await freePort();
    const [one, other] = [await freePort(), await freePort()];
    for (const port of [one, other]) {
      const server = createServer({ keepAliveTimeout: 60_000 }, (_, response) => response.end('ok'));
      await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
      servers.push(server);
    }
    writeFileSync(
      join(directory, 'haproxy.cfg'),
      `global
  stats socket ${join(directory, 'admin.sock')} level admin
defaults
  mode tcp
  timeout connect 1s
  timeout client 1m
  timeout server 1m
frontend f
  bind 127.0.0.1:${front}
  default_backend b
backend b
  default-server check inter 100ms rise 1 fall 1
  server cp1 127.0.0.1:${one}
  server cp2 127.0.0.1:${other}
`,
    );
    balancer = spawn(binary ?? '', ['-db', '-f', join(directory, 'haproxy.cfg')], { stdio: 'ignore' });
    for (let tries = 0; tries < 100 && !existsSync(join(directory, 'admin.sock')); tries++)
      await new Promise((resolve) => setTimeout(resolve, 50));
  });

  afterAll(async () => {
    for (const socket of open) socket.destroy();
    const ended = new Promise((resolve) => balancer.once('exit', resolve));
    balancer.kill('SIGKILL');
    await ended;
    for (const server of servers) server.close();
    rmSync(directory, { recursive: true });
  });

  it('drains a server once, and puts it back once it is up', async () => {
    expect(await set('cp2', 'drain')).toMatchObject({
      outcome: 'changed',
      result: { status: 'DRAIN', sessions: 0, up: ['cp1'] },
    });
    expect(await set('cp2', 'drain')).toMatchObject({ outcome: 'ok', result: { status: 'DRAIN' } });
    expect(await set('cp2', 'ready')).toMatchObject({
      outcome: 'changed',
      result: { status: 'UP', up: ['cp1', 'cp2'] },
    });
    expect(await set('cp2', 'ready')).toMatchObject({ outcome: 'ok' });
  });

  it('refuses to take the last server that is up', async () => {
    await set('cp2', 'maint');
    expect(await set('cp1', 'drain')).toMatchObject({
      outcome: 'failed',
      failure: { message: 'Without cp1 the balancer of this node has 0 of 2 API servers up, 1 must be' },
    });
    expect(await set('cp2', 'ready')).toMatchObject({ outcome: 'changed' });
  });

  it('goes on after its time with the sessions that are left, and closes them when told to', async () => {
    await set('cp1', 'maint');
    const socket = connect(front, '127.0.0.1');
    open.push(socket);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    await new Promise((resolve) => socket.once('connect', resolve));
    socket.write('GET / HTTP/1.1\r\nhost: x\r\n\r\n');
    await new Promise((resolve) => socket.once('data', resolve));
    await set('cp1', 'ready');
    expect(await set('cp2', 'drain')).toMatchObject({ outcome: 'changed', result: { status: 'DRAIN', sessions: 1 } });
    await set('cp2', 'ready');
    expect(await set('cp2', 'drain', { shutdown_sessions: true })).toMatchObject({ outcome: 'changed' });
    await closed;
    await set('cp2', 'ready');
  });

  it('takes a server back into use when the others go down meanwhile', async () => {
    const socket = connect(front, '127.0.0.1');
    open.push(socket);
    await new Promise((resolve) => socket.once('connect', resolve));
    const [one, other] = servers;
    const busy = (await set('cp1', 'drain', { timeout: 0 }))?.result['sessions'] === 1 ? 'cp1' : 'cp2';
    await set('cp1', 'ready');
    const rest = busy === 'cp1' ? other : one;
    const draining = set(busy, 'drain', { timeout: 10 });
    while (!(await askHaproxy(join(directory, 'admin.sock'), 'show stat')).includes('DRAIN'))
      await new Promise((resolve) => setTimeout(resolve, 50));
    rest?.close();
    rest?.closeAllConnections();
    expect(await draining).toMatchObject({
      outcome: 'failed',
      failure: { stderr: expect.stringContaining(`${busy} is back in use`) },
    });
    expect(await set(busy, 'ready')).toMatchObject({ outcome: 'ok', result: { status: 'UP', up: [busy] } });
  });

  it('fails where the balancer does not answer', async () => {
    const socket = join(directory, 'none.sock');
    expect(await set('cp1', 'drain', { socket })).toMatchObject({
      outcome: 'failed',
      failure: { message: `The balancer of this node does not answer: There is no socket ${socket}` },
    });
  });
});
