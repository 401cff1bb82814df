import { expect, it } from 'vitest';
import { renderConfig } from '../../../src/ha/config.ts';
import { standInConfig } from '../../../src/ha/stand-in.ts';

it('gives a stand-in the servers and the port of the balancer, but its own socket and health port', () => {
  const balancer = renderConfig({
    servers: [{ name: 'cp1', address: '192.0.2.11', port: 6443 }],
    bind: '127.0.0.1',
    port: 16443,
    healthPort: 16444,
    socket: '/run/haproxy-apiserver-lb/admin.sock',
    stateFile: '/usr/local/etc/haproxy/servers.state',
    maxConnections: 2100,
    aliveStatuses: [200],
  }).split('\n');
  const changed = standInConfig(balancer.join('\n'))
    .split('\n')
    .filter((line, index) => line !== balancer[index]);
  expect(changed.toSorted()).toEqual([
    '  bind 127.0.0.1:16445',
    '  hard-stop-after 30s',
    '  maxconn 480',
    expect.stringMatching(/^ {2}stats socket \/run\/haproxy-apiserver-lb\/stand-in\.sock /),
  ]);
});
