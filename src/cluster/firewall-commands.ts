import { advised } from './advised.ts';
import type { Firewall, NeededPort } from './ports.ts';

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
