import { z } from 'zod';
import { type HostAddress, ownAddress } from '../../model/machine/state.ts';
import { neededPorts, outcomes, PortCluster, PortHost, Probe, Tested } from '../ports.ts';
import { RuleNode } from '../../model/rule.ts';
import { commaSeparated } from '../../model/settings/types.ts';
import { file } from '../../../host/ask.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import {
  hasJoined,
  kubeletKubeconfigQuery,
  progressQueries,
  unfinishedOf,
} from '../../../modules/contract/kubeadm-progress.ts';
import { configName, layoutOf } from '../../model/balancer-layout.ts';
import { choice, required, text, withDefault } from '../../../modules/contract/params.ts';
import { clusterParam, computed, nodeParam } from '../../model/params.ts';
import { addressQueries, hostAddresses, resolvedAddresses } from '../host/host-addresses.ts';
import { defineStep } from '../../model/step.ts';
import { chainsQuery, firewalldQuery, firewallQueries, firewallsOf } from './port_check/firewalls.ts';
import * as scripts from './port_check/scripts.ts';

const params = z.strictObject({
  state: required(
    choice(['listening', 'probed', 'closed']),
    '`listening` describes the host, and starts listeners if it belongs to no cluster. `probed` connects to other hosts. `closed` ends the listeners',
  ),
  probes: withDefault(
    computed(z.array(Probe)),
    [],
    'With `probed`: the entry of the host in `probes` of `port_findings`',
  ),
  address: withDefault(text(), '', 'With `closed`: the `address` that `listening` has reported'),
  cluster: clusterParam(PortCluster),
  node: nodeParam(
    RuleNode.pick({
      name: true,
      node_address: true,
      node_ips: true,
      is_node: true,
      is_control_plane: true,
      runs_balancer: true,
    }),
  ),
});
type Params = z.output<typeof params>;

const balancerConfig = file(`${layoutOf('service').directory}/${configName}`);

function addressOf({ node }: Params, seen: Seen): HostAddress | undefined {
  const [ofNode, wanted] = [commaSeparated(node.node_ips), resolvedAddresses(node.node_address, seen)];
  return ownAddress(hostAddresses(seen) ?? [], node.is_control_plane ? wanted : [...ofNode, ...wanted]);
}

const isInUse = ({ node }: Params, seen: Seen): boolean =>
  node.is_node ? hasJoined(seen.maybe) : seen(balancerConfig).exists;

function listeningQueries(p: Params, seen: Seen): readonly Observation[] {
  const ports = neededPorts(p.cluster, p.node);
  const first = [
    ...addressQueries(p.node.node_address),
    ...progressQueries(seen.maybe),
    balancerConfig,
    chainsQuery,
    firewalldQuery,
  ];
  const own = first.every((one) => seen.maybe(one) !== undefined) ? addressOf(p, seen) : undefined;
  if (own === undefined) return first;
  // A listener would take the port from a component that is just restarting.
  const isFree = !isInUse(p, seen) && !seen(kubeletKubeconfigQuery).exists && unfinishedOf(seen.maybe) === '';
  return [...first, ...firewallQueries(own, seen), ...(isFree && ports.length > 0 ? [scripts.listening(ports)] : [])];
}

function hostOf(p: Params, seen: Seen): PortHost {
  const { name, is_node, is_control_plane, runs_balancer } = p.node;
  const own = addressOf(p, seen);
  return {
    name,
    address: own?.address ?? '',
    prefix: own?.prefix ?? 0,
    is_node,
    is_control_plane,
    runs_balancer,
    joined: isInUse(p, seen),
    firewalls: own === undefined ? [] : firewallsOf(own, seen),
  };
}

const closedQuery = (p: Params) => scripts.closed(p.address, neededPorts(p.cluster, p.node));

function testedOf(p: Params, seen: Seen): Tested {
  const isIdle = p.state === 'probed' && p.probes.length === 0;
  const lines = isIdle ? [] : seen(p.state === 'probed' ? scripts.probed(p.probes) : closedQuery(p)).stdout.split('\n');
  const said = new Set(lines);
  const outcomeOf = (index: number) => outcomes.find((one) => said.has(`${index} ${one}`)) ?? 'unknown';
  const own = (protocol: Probe['protocol']): readonly number[] =>
    neededPorts(p.cluster, p.node)
      .filter((one) => p.state === 'closed' && one.protocol === protocol)
      .map(({ port }) => port);
  return {
    name: p.node.name,
    probes: p.probes.map((one, index) => ({ ...one, outcome: outcomeOf(index) })),
    listening: own('tcp').filter((_, index) => outcomeOf(index) === 'open'),
    silent: own('udp').filter((port) => said.has(`silent ${port}`)),
  };
}

const described = <S extends z.ZodType>(schema: S, description: string) => schema.optional().meta({ description });

/** The listeners write no file and end by themselves, so they are observations: `hlb doctor` and check mode have them too. */
export default defineStep({
  name: 'port_check',
  summary: 'Tests the ports that the hosts of a cluster need of each other, also before anything listens on them',
  params,
  returns: z.object({
    host: described(PortHost, 'With `listening`: the `address` and the `firewalls` of the host, for `port_findings`'),
    tested: described(
      Tested,
      'The `outcome` of the `probes`. With `closed`: the own TCP ports that are `listening`, and the UDP ports that stayed `silent`',
    ),
  }),
  observe: (p, seen) => {
    if (p.state === 'listening') return listeningQueries(p, seen);
    if (p.state === 'closed') return [closedQuery(p)];
    return p.probes.length === 0 ? [] : [scripts.probed(p.probes)];
  },
  result: (p, seen) => (p.state === 'listening' ? { host: hostOf(p, seen) } : { tested: testedOf(p, seen) }),
});
