import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { renderConfig } from '../../../../src/cluster/balancer/haproxy/config.ts';
import { needs } from '../../../rig/selection.ts';

const haproxy = '/usr/sbin/haproxy';

/** Like an API server, it waits for the client. */
async function listening() {
  const server = createServer((socket) =>
    socket.on('error', () => undefined).once('data', () => socket.end('HTTP/1.0 200 OK\r\n\r\nok')),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { server, port: z.object({ port: z.number() }).parse(server.address()).port };
}

const statusAt = async (port: number): Promise<number> =>
  (
    await fetch(`http://127.0.0.1:${port}/hlb-config`, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(8000),
    })
  ).status;

async function filled(port: number) {
  const sockets = Array.from({ length: 55 }, () =>
    connect(port, '127.0.0.1')
      .resume()
      .on('error', () => undefined),
  );
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
  });
  await Promise.all(sockets.map((socket) => once(socket, 'connect')));
  return sockets;
}

it(
  'connections that send nothing silence neither the API nor the health port of a balancer',
  needs('haproxy', existsSync(haproxy)),
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'hlb-ha-'));
    const [backend, api, health] = await Promise.all([listening(), listening(), listening()]);
    for (const { server } of [api, health]) server.close();
    const text = renderConfig({
      servers: [{ name: 'cp1', address: '127.0.0.1', port: backend.port }],
      bind: '127.0.0.1',
      port: api.port,
      healthPort: health.port,
      socket: join(directory, 'admin.sock'),
      stateFile: join(directory, 'servers.state'),
      maxConnections: 50,
      aliveStatuses: [200],
    });
    writeFileSync(join(directory, 'haproxy.cfg'), text.replace(' check-ssl', ''));
    const balancer = spawn(haproxy, ['-db', '-f', join(directory, 'haproxy.cfg')], { stdio: 'ignore' });
    onTestFinished(() => {
      balancer.kill();
      backend.server.close();
      rmSync(directory, { recursive: true });
    });
    await expect.poll(() => statusAt(api.port), { timeout: 15_000 }).toBe(200);

    const silent = await filled(api.port);
    expect(await statusAt(health.port)).toBe(200);
    expect(
      silent.filter(({ closed }) => closed),
      'the health port has not waited for them',
    ).toEqual([]);
    await filled(health.port);
    expect(await Promise.all([statusAt(api.port), statusAt(health.port)])).toEqual([200, 200]);
  },
);
