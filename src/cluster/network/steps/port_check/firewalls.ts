import { z } from 'zod';
import type { HostAddress } from '../../../model/machine/state.ts';
import type { Firewall } from '../../ports.ts';
import { parseGoJson } from '../../../../host/go-json.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { outputOf, probe, succeeds } from '../../../../modules/lib/probe.ts';

/** Finds the firewalls of a host by the rules that are loaded. A program that is merely installed does not count. */

export const chainsQuery = probe('nft', '--json', 'list', 'chains');
export const firewalldQuery = probe('systemctl', 'is-active', '--quiet', 'firewalld');
const rulesQuery = ({ address }: HostAddress) =>
  probe(address.includes(':') ? 'ip6tables' : 'iptables', '-w', '5', '-S');
const zoneQuery = (own: HostAddress) =>
  probe(
    '/bin/sh',
    '-c',
    'firewall-cmd --get-zone-of-interface="$1" || firewall-cmd --get-default-zone',
    'sh',
    own.interface,
  );

const Chain = z.object({
  family: z.string(),
  table: z.string(),
  name: z.string(),
  type: z.literal('filter'),
  hook: z.enum(['input', 'output']),
});
type Chain = z.output<typeof Chain>;
const Chains = z.object({ nftables: z.array(z.object({ chain: Chain.optional().catch(undefined) })) });

/** Kubernetes, network plugins, Docker and fail2ban drop packets too, but not those between the nodes. */
const harmless = /^(kube-|cali|cilium|docker|flannel|f2b-)/i;

function chainsOf(own: HostAddress, seen: Seen): readonly Chain[] {
  const families = ['inet', own.address.includes(':') ? 'ip6' : 'ip'];
  const listed = Chains.safeParse(parseGoJson(outputOf(seen, chainsQuery))).data?.nftables ?? [];
  return (
    listed
      .flatMap(({ chain }) => chain ?? [])
      .filter(({ family, table }) => families.includes(family) && table !== 'firewalld' && !harmless.test(table))
      // iptables keeps its rules in chains of these names.
      .filter(({ family, name }) => family === 'inet' || !['INPUT', 'OUTPUT'].includes(name))
  );
}

const tableQuery = ({ family, table }: Chain) => probe('nft', '--terse', 'list', 'table', family, table);

/** The questions that follow `chainsQuery` and `firewalldQuery`. */
export const firewallQueries = (own: HostAddress, seen: Seen): readonly Observation[] => [
  rulesQuery(own),
  ...chainsOf(own, seen).map(tableQuery),
  ...(succeeds(seen, firewalldQuery) ? [zoneQuery(own)] : []),
];

function ofIptables(rules: string): readonly Firewall[] {
  const blocking = [...rules.matchAll(/^-[PA] (\S+) (?:.*-j )?(?:DROP|REJECT)\b/gm)]
    .map(([, chain = '']) => chain)
    .filter((chain) => chain !== 'FORWARD' && !harmless.test(chain));
  const name = /^-N ufw6?-user-input$/m.test(rules) ? 'ufw' : 'iptables';
  const isOutput = (chain: string): boolean => /^OUTPUT$|^ufw6?-user-output$/.test(chain);
  return [
    ...(blocking.some((chain) => !isOutput(chain)) ? [{ name, direction: 'input', place: '' } as const] : []),
    ...(blocking.some(isOutput) ? [{ name, direction: 'output', place: '' } as const] : []),
  ];
}

/** Reports whether a chain drops or rejects packets, itself or in a chain that it may jump to. */
function blocks(table: string, { name }: Chain): boolean {
  const body = table.split(/^\tchain /m).find((text) => text.startsWith(`${name} {`)) ?? '';
  return /\b(drop|reject)\b/.test(/\b(jump|goto)\b/.test(body) ? table : body);
}

export function firewallsOf(own: HostAddress, seen: Seen): Firewall[] {
  const zone = succeeds(seen, zoneQuery(own)) ? outputOf(seen, zoneQuery(own)).trim().split('\n').at(-1) : undefined;
  const rules = outputOf(seen, rulesQuery(own));
  return [
    ...(zone === undefined || zone === 'trusted'
      ? []
      : [{ name: 'firewalld', direction: 'input', place: zone } as const]),
    // With its backend iptables, firewalld has written these rules.
    ...(/^-N INPUT_ZONES$/m.test(rules) ? [] : ofIptables(rules)),
    ...chainsOf(own, seen)
      .filter((chain) => blocks(outputOf(seen, tableQuery(chain)), chain))
      .map(
        ({ family, table, name, hook }): Firewall => ({
          name: 'nftables',
          direction: hook,
          place: `${family} ${table} ${name}`,
        }),
      ),
  ];
}
