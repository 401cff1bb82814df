import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { $ } from 'zx';
import { renderConfig } from '../../../../src/cluster/balancer/haproxy/config.ts';
import { standInConfig } from '../../../../src/cluster/balancer/haproxy/stand-in.ts';
import { haproxyDefaults } from '../../../../src/cluster/model/settings/haproxy.ts';
import { requires } from '../../../rig/selection.ts';
import { shipped } from '../../../rig/shipped.ts';

it('gives a stand-in the servers and the port of the balancer, but its own socket, health port and user, and no metrics', () => {
  const balancer = renderConfig({
    servers: [{ name: 'cp1', address: '192.0.2.11', port: 6443 }],
    bind: '127.0.0.1',
    port: 16443,
    healthPort: 17444,
    socket: '/run/haproxy-apiserver-lb/admin.sock',
    stateFile: '/usr/local/etc/haproxy/servers.state',
    maxConnections: 2100,
    aliveStatuses: [200],
    tuning: { ...haproxyDefaults, lb_metrics_port: 8405, lb_extra_lines: { global: ['maxconn 9000'] } },
  }).split('\n');
  const changed = standInConfig(balancer.join('\n'), true)
    .split('\n')
    .filter((line) => !balancer.includes(line));
  expect(changed.toSorted()).toEqual([
    '  bind 127.0.0.1:16445',
    expect.stringMatching(/^ {2}bind abns@hlb-stand-in-\d+$/),
    '  gid 99',
    '  hard-stop-after 30s',
    '  maxconn 460',
    '  maxconn 480',
    '  maxconn 480',
    expect.stringMatching(/^ {2}stats socket \/run\/haproxy-apiserver-lb\/stand-in\.sock /),
    '  uid 99',
  ]);
});

async function connectedTo(onRequest: (socket: Socket) => void) {
  const server = createServer((socket) => socket.on('data', () => onRequest(socket)).on('error', () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = z.object({ port: z.int() }).parse(server.address());
  const client = connect(port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => {
    client.destroy();
    server.close();
  });
  await once(client.resume(), 'connect');
  return { client, drain: (seconds: number) => $`sh ${shipped('roles/balancer/files/hlb-drain')} ${port} ${seconds}` };
}

describe('the drain of a balancer', requires('root', 'ss'), () => {
  it('waits for a response that arrives in parts', async () => {
    const { client, drain } = await connectedTo((socket) => {
      setTimeout(() => socket.write('first'), 500);
      setTimeout(() => socket.end('last'), 1500);
    });
    client.write('request');
    await drain(60);
    expect(client.bytesRead).toBe('firstlast'.length);
  });

  it('closes a persistent connection between two requests, and no connection of a different port', async () => {
    const answer = (socket: Socket) => setTimeout(() => socket.write('r'), 300);
    const [{ client, drain }, other] = await Promise.all([connectedTo(answer), connectedTo(answer)]);
    const drained = drain(0);
    let sent = 0;
    for (; sent < 10 && !client.destroyed; sent++) {
      for (const one of [client, other.client]) one.write('q');
      await sleep(1100);
    }
    await drained;
    expect([client.destroyed, client.bytesRead, other.client.destroyed]).toEqual([true, sent, false]);
  });
});
