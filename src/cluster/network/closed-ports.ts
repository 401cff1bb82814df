import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { advised } from '../model/advised.ts';
import { isOnNetwork } from '../model/machine/state.ts';
import {
  clientsOf,
  type Firewall,
  type NeededPort,
  neededPorts,
  type PortCluster,
  type PortHost,
  type Tested,
} from './ports.ts';
import { commaSeparated } from '../model/settings/types.ts';
import type { MachineFinding } from '../model/machine/work.ts';

/** Traffic that a firewall must let pass. `peers` are addresses or ranges of one family. */
export interface Opening {
  readonly peers: readonly string[];
  readonly ports: readonly number[];
  readonly protocol: NeededPort['protocol'];
}

const each = (name: string, values: readonly (string | number)[], command: string): string =>
  values.length === 1
    ? command.replaceAll(`$${name}`, String(values[0]))
    : `for ${name} in ${values.join(' ')}; do ${command}; done`;

/** Returns a command for root's shell. Each puts its rule first, so that no earlier rule hides it. */
export function openingCommand(firewall: Firewall, { peers, ports, protocol }: Opening): string {
  const { name, direction } = firewall;
  // nft has a language of its own, in which ";" begins the next command.
  const place = firewall.place.replaceAll(/[^\w ./-]/g, '_');
  const isIpv6 = peers.some((one) => one.includes(':'));
  const isInput = direction === 'input';
  switch (name) {
    case 'ufw': {
      const ends = isInput ? 'from $peer to any' : 'out to $peer';
      return each('peer', peers, `ufw prepend allow ${ends} port ${ports.join(',')} proto ${protocol}`);
    }
    case 'firewalld': {
      // Without a reload, which would also drop rules that exist only at run time.
      const rule = `${advised`--zone=${place}`} --add-rich-rule="rule priority=-1 family=${isIpv6 ? 'ipv6' : 'ipv4'} source address=$peer port port=$port protocol=${protocol} accept"`;
      return each(
        'peer',
        peers,
        each('port', ports, each('keep', ["''", '--permanent'], `firewall-cmd $keep ${rule}`)),
      );
    }
    case 'nftables': {
      const addresses = `${isIpv6 ? 'ip6' : 'ip'} ${isInput ? 'saddr' : 'daddr'} { ${peers.join(', ')} }`;
      return advised`nft ${`insert rule ${place} ${addresses} ${protocol} dport { ${ports.join(', ')} } accept`}`;
    }
    case 'iptables':
      return `${isIpv6 ? 'ip6tables' : 'iptables'} -I ${isInput ? 'INPUT -s' : 'OUTPUT -d'} ${peers.join(',')} -p ${protocol} -m multiport --dports ${ports.join(',')} -j ACCEPT`;
  }
}

/** ufw and firewalld keep their rules over a reboot. */
export const forgetsRules = ({ name }: Firewall): boolean => name === 'nftables' || name === 'iptables';

interface Closed {
  readonly source: PortHost;
  readonly target: PortHost;
  readonly needed: NeededPort;
}

const unique = <T>(values: readonly T[]): readonly T[] => [...new Set(values)];

const namesText = (hosts: readonly PortHost[]): string => someOf(unique(hosts.map(({ name }) => name)));

const portsText = (closed: readonly Closed[]): string =>
  unique(closed.map(({ needed }) => `${needed.port}/${needed.protocol} (${needed.of})`)).join(', ');

function grouped(closed: readonly Closed[], key: (one: Closed) => string): readonly (readonly [Closed, ...Closed[]])[] {
  const groups = new Map<string, Closed[]>();
  for (const one of closed) addTo(groups, key(one), one);
  return [...groups.values()].flatMap(([first, ...rest]) => (first === undefined ? [] : [[first, ...rest] as const]));
}

/** A command names up to this number of hosts by their addresses, and more by their network. */
const mostAddresses = 8;

function networkText({ address, prefix }: PortHost): string {
  // Firewalls clear the host's bits themselves, but some warn of them.
  if (isIP(address) !== 4) return `${address}/${prefix}`;
  return `${ipaddr.IPv4.networkAddressFromCIDR(`${address}/${prefix}`).toString()}/${prefix}`;
}

/** Opens the ports for all hosts that need them, not only for those that have tested them. */
function inputOpenings(
  cluster: PortCluster,
  hosts: readonly PortHost[],
  closed: readonly Closed[],
): readonly Opening[] {
  const clients = clientsOf(hosts);
  return grouped(closed, ({ needed }) => `${needed.from} ${needed.protocol}`).map((group) => {
    const [{ target, needed }] = group;
    const family = isIP(target.address);
    const others = clients[needed.from].filter((one) => one !== target && isIP(one.address) === family);
    const peers = others.map((one) =>
      others.length <= mostAddresses ? one.address : networkText(isOnNetwork(target, one.address) ? target : one),
    );
    // Pods on a control plane reach its API server with their own addresses.
    const pods = needed.from === 'all' ? commaSeparated(cluster.pod_subnet) : [];
    return {
      peers: unique([...peers, ...pods.filter((range) => range.includes(':') === (family === 6))]),
      ports: unique(group.map((one) => one.needed.port)),
      protocol: needed.protocol,
    };
  });
}

const outputOpenings = (closed: readonly Closed[]): readonly Opening[] =>
  grouped(closed, ({ needed }) => `${needed.port} ${needed.protocol}`).map((group) => ({
    peers: unique(group.map(({ target }) => target.address)),
    ports: [group[0].needed.port],
    protocol: group[0].needed.protocol,
  }));

const filters = ({ firewalls }: PortHost, direction: Firewall['direction']): readonly Firewall[] =>
  firewalls.filter((one) => one.direction === direction);

function advice(firewalls: readonly Firewall[], openings: readonly Opening[]) {
  const names = unique(firewalls.map(({ name }) => name)).join(' and ');
  const saving = firewalls.some(forgetsRules) ? ', and save the rule for the next boot' : '';
  return {
    text: `Its firewall is ${names}. Run the command there as root${saving}`,
    command: firewalls.flatMap((firewall) => openings.map((one) => openingCommand(firewall, one))).join(' && '),
  };
}

/** A port stops a playbook only if a host that joins needs it, or has it. */
const refuses = (closed: readonly Closed[]): boolean =>
  closed.some(({ source, target, needed }) => needed.isCertain && !(source.joined && target.joined));

function atTarget(
  cluster: PortCluster,
  hosts: readonly PortHost[],
  closed: readonly [Closed, ...Closed[]],
): MachineFinding {
  const [{ target }] = closed;
  const found = `${namesText(closed.map(({ source }) => source))} cannot reach its port ${portsText(closed)} at ${target.address}`;
  const common = { host: target.name, kind: 'due', refuses: refuses(closed) } as const;
  const firewalls = filters(target, 'input');
  if (firewalls.length === 0) {
    return {
      ...common,
      reason: `${found}. Neither host has a firewall, so one between them closes it, such as a security group, or a route is missing`,
      advice: `open ${portsText(closed)} to ${target.address} in the network between the hosts`,
    };
  }
  const { text, command } = advice(firewalls, inputOpenings(cluster, hosts, closed));
  // The role "system" is about to open them.
  if (!target.joined && firewalls.every(({ name }) => name === 'firewalld')) {
    const reason = `${found}. Its firewall is firewalld, in which hlb opens the ports when it prepares the host`;
    return { host: target.name, kind: 'warning', refuses: false, reason, command };
  }
  return { ...common, reason: `${found}. ${text}`, command };
}

function atSource(closed: readonly [Closed, ...Closed[]]): MachineFinding {
  const [{ source }] = closed;
  const { text, command } = advice(filters(source, 'output'), outputOpenings(closed));
  const reason = `it cannot reach the port ${portsText(closed)} of ${namesText(closed.map(({ target }) => target))}. ${text}`;
  return { host: source.name, kind: 'due', refuses: refuses(closed), reason, command };
}

/** A control plane that was not asked may be switched off. So it counts only if the host reaches no API server at all. */
function withoutApi(cluster: PortCluster, asked: ReadonlyMap<string, PortHost>, { name, probes }: Tested) {
  const toApi = probes.filter(({ to, port }) =>
    cluster.api_servers.some((one) => one.name === to && one.port === port),
  );
  const isBlocked = toApi.every(({ outcome }) => outcome === 'dropped' || outcome === 'rejected');
  if (!isBlocked || toApi.every(({ to }) => asked.has(to)) || asked.get(name)?.is_control_plane !== false) return [];
  return [
    {
      host: name,
      kind: 'due',
      refuses: true,
      reason: `it cannot reach the port ${cluster.api_port}/tcp (API server) of any control plane. Without --limit, hlb names the firewall`,
      command: 'hlb doctor',
    } as const,
  ];
}

/** Finds the needed ports that a firewall closes. `tested` has two entries for each host: its probes, and its own ports. */
export function closedPorts(
  cluster: PortCluster,
  hosts: readonly PortHost[],
  tested: readonly Tested[],
  firewalled: readonly string[] = [],
): readonly MachineFinding[] {
  const byName = new Map(hosts.map((host) => [host.name, host]));
  const ports = (which: 'listening' | 'silent') =>
    new Set(tested.flatMap((one) => one[which].map((port) => `${one.name} ${port}`)));
  const [listening, silent] = [ports('listening'), ports('silent')];
  const closed = tested.flatMap(({ name, probes }) =>
    probes.flatMap(({ to, port, protocol, outcome }): readonly Closed[] => {
      const [source, target] = [byName.get(name), byName.get(to)];
      if (source === undefined || target === undefined) return [];
      const needed = neededPorts(cluster, target).find((one) => one.port === port && one.protocol === protocol);
      const isClosed =
        outcome === 'dropped' ||
        outcome === 'rejected' ||
        (outcome === 'refused' && listening.has(`${to} ${port}`)) ||
        (outcome === 'sent' && silent.has(`${to} ${port}`));
      // The role "system" is about to add the address of a new node.
      const opensSoon = !source.joined && needed?.from === 'control_planes' && firewalled.includes(to);
      return needed !== undefined && isClosed && !opensSoon ? [{ source, target, needed }] : [];
    }),
  );
  const isOutgoing = ({ source, target }: Closed): boolean =>
    filters(target, 'input').length === 0 && filters(source, 'output').length > 0;
  const incoming = closed.filter((one) => !isOutgoing(one));
  return [
    ...grouped(incoming, ({ target }) => target.name).map((group) => atTarget(cluster, hosts, group)),
    ...grouped(closed.filter(isOutgoing), ({ source }) => source.name).map(atSource),
    ...tested.flatMap((one) => withoutApi(cluster, byName, one)),
  ];
}
