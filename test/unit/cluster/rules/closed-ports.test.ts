import { describe, expect, it } from 'vitest';
import {
  type Firewall,
  PortCluster,
  type PortHost,
  plannedProbes,
  type Tested,
} from '../../../../src/cluster/network/ports.ts';
import { closedPorts } from '../../../../src/cluster/network/closed-ports.ts';

const cluster = PortCluster.parse({ network_plugin: 'flannel', pod_subnet: '10.244.0.0/16' });

const host = (name: string, index: number, more: Partial<PortHost> = {}): PortHost => ({
  name,
  address: `10.0.${Math.floor(index / 250)}.${(index % 250) + 1}`,
  prefix: 16,
  is_node: true,
  is_control_plane: name.startsWith('cp'),
  runs_balancer: true,
  joined: false,
  firewalls: [],
  ...more,
});
const many = (workers: number): readonly PortHost[] =>
  Array.from({ length: 3 + workers }, (_, index) => host(index < 3 ? `cp${index + 1}` : `w${index - 2}`, index));
const firewall = (name: Firewall['name'], place = '', direction: Firewall['direction'] = 'input') => ({
  firewalls: [{ name, direction, place }],
});

/** Every probe of `port` has this outcome, and all others succeed. */
function judged(
  hosts: readonly PortHost[],
  port: number,
  outcome: Tested['probes'][number]['outcome'],
  own = {},
  firewalled: string[] = [],
) {
  const tested = Object.entries(plannedProbes(cluster, hosts)).map(
    ([name, probes]): Tested => ({
      name,
      probes: probes.map((one) => ({ ...one, outcome: one.port === port ? outcome : 'open' })),
      listening: [],
      silent: [],
      ...own,
    }),
  );
  return closedPorts(cluster, hosts, tested, firewalled);
}

describe('The test of ports', () => {
  const pair = (cp1: Partial<PortHost> = {}, w1: Partial<PortHost> = {}) => [host('cp1', 0, cp1), host('w1', 1, w1)];

  it('makes five probes for each of 1,000 workers, and misses no kubelet', () => {
    const probes = Object.values(plannedProbes(cluster, many(1000))).flat();
    expect(probes.length).toBeLessThan(5050);
    expect(new Set(probes.filter(({ port }) => port === 10_250).map(({ to }) => to)).size).toBe(1003);
  });

  it('takes a refusal for a firewall only if something listens', () => {
    expect(judged(pair(), 6443, 'refused')).toEqual([]);
    expect(judged(pair(), 6443, 'refused', { listening: [6443] })).toMatchObject([{ host: 'cp1', refuses: true }]);
  });

  it.each([
    [
      firewall('ufw'),
      'for peer in 10.0.0.2 10.244.0.0/16; do ufw prepend allow from $peer to any port 6443 proto tcp; done',
    ],
    [
      firewall('nftables', 'inet own in'),
      "nft 'insert rule inet own in ip saddr { 10.0.0.2, 10.244.0.0/16 } tcp dport { 6443 } accept'",
    ],
    [firewall('iptables'), 'iptables -I INPUT -s 10.0.0.2,10.244.0.0/16 -p tcp -m multiport --dports 6443 -j ACCEPT'],
    [firewall('firewalld', 'work'), expect.stringMatching(/--zone=work .* port port=6443 protocol=tcp accept/)],
    [{}, 'open 6443/tcp (API server) to 10.0.0.1 in the network between the hosts'],
  ])('gives the command for %j', (cp1, command) => {
    expect(judged(pair(cp1), 6443, 'dropped').map((one) => one.command ?? one.advice)).toEqual([command]);
  });

  it('only warns of the firewalld of a new host, which the playbook opens', () => {
    const firewalld = firewall('firewalld', 'public');
    expect(judged(pair(firewalld), 6443, 'rejected')).toMatchObject([{ kind: 'warning', refuses: false }]);
    expect(judged(pair({ ...firewalld, joined: true }), 6443, 'rejected')).toMatchObject([{ refuses: true }]);
  });

  it('lets a control plane join although the firewalld of hlb does not know its address yet', () => {
    const hosts = [host('cp1', 0, { ...firewall('firewalld', 'public'), joined: true }), host('cp2', 1)];
    const onFirst = (port: number, firewalled: string[]) =>
      judged(hosts, port, 'rejected', {}, firewalled).filter((one) => one.host === 'cp1');
    expect(onFirst(2380, ['cp1'])).toEqual([]);
    expect([...onFirst(2380, []), ...onFirst(6443, ['cp1'])]).toMatchObject([{ refuses: true }, { refuses: true }]);
  });

  it('names the firewall of the host that connects, if the other has none', () => {
    expect(judged(pair({}, firewall('iptables', '', 'output')), 6443, 'dropped')).toMatchObject([
      { host: 'w1', command: expect.stringContaining('-I OUTPUT -d 10.0.0.1') },
    ]);
  });

  it('opens a port for the network of many hosts', () => {
    const [first] = judged(
      many(30).map((one) => ({ ...one, ...firewall('iptables') })),
      6443,
      'rejected',
    );
    expect(first?.reason).toMatch(/^cp1, cp3, w1, .*, and 12 more cannot reach/);
    expect(first?.command).toContain('-s 10.0.0.0/16,10.244.0.0/16 ');
  });

  it('only warns of the port of a plugin, and of one between nodes that have joined', () => {
    expect(judged(pair(), 8472, 'sent')).toEqual([]);
    expect(judged(pair(), 8472, 'sent', { silent: [8472] }).map(({ refuses }) => refuses)).toEqual([false, false]);
    expect(judged(pair({ joined: true }, { joined: true }), 6443, 'dropped')).toMatchObject([{ refuses: false }]);
  });
});
