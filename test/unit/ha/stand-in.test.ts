import { expect, it } from 'vitest';
import { renderConfig } from '../../../src/ha/config.ts';
import { standInConfig } from '../../../src/ha/stand-in.ts';

it('gives a stand-in the servers and the port of the balancer, but its own socket, health port and user', () => {
  const balancer = renderConfig({
    servers: [{ name: 'cp1', address: '192.0.2.11', port: 6443 }],
    bind: '127.0.0.1',
    port: 16443,
    healthPort: 17444,
    socket: '/run/haproxy-apiserver-lb/admin.sock',
    stateFile: '/usr/local/etc/haproxy/servers.state',
    maxConnections: 2100,
    aliveStatuses: [200],
  }).split('\n');
  const changed = standInConfig(balancer.join('\n'), true)
    .split('\n')
    .filter((line) => !balancer.includes(line));
  expect(changed.toSorted()).toEqual([
    '  bind 127.0.0.1:16445',
    '  gid 99',
    '  hard-stop-after 30s',
    '  maxconn 460',
    '  maxconn 480',
    expect.stringMatching(/^ {2}stats socket \/run\/haproxy-apiserver-lb\/stand-in\.sock /),
    '  uid 99',
  ]);
});
