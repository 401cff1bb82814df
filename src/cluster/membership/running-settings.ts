import { isIP } from 'node:net';
import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { nodePlacements } from '../balancer/migration.ts';
import { type ClusterSettings, settings } from '../model/settings/all.ts';
import type { NodeState } from '../model/snapshot.ts';
import type { Refusal } from './create-or-join.ts';
import type { RuleCluster } from '../model/rule.ts';

interface Setting {
  readonly wanted: (cluster: RuleCluster) => string | number;
  /** Empty or 0 if the node does not report it. */
  readonly running: (state: NodeState) => string | number;
  readonly what: string;
  /** The variables that determine the setting. */
  readonly variables: readonly (keyof ClusterSettings)[];
}

const compared: readonly Setting[] = [
  {
    wanted: (cluster) => cluster.endpoint,
    running: (state) => state.endpoint,
    what: 'the endpoint of the cluster',
    variables: ['lb_placement', 'lb_port', 'vip_address', 'vip_name', 'control_plane_endpoint'],
  },
  {
    wanted: (cluster) => cluster.api_port,
    running: (state) => state.api_port,
    what: 'the port of the API server',
    variables: ['api_port'],
  },
  {
    wanted: (cluster) => cluster.kubernetes_version,
    // Workers may be older than the control planes.
    running: (state) => (state.control_plane ? state.version : ''),
    what: 'the version of Kubernetes',
    variables: ['kubernetes_version'],
  },
  {
    wanted: (cluster) => cluster.cgroup_driver,
    running: (state) => state.cgroup_driver,
    what: 'the cgroup driver',
    variables: ['cgroup_driver'],
  },
  {
    // With the other placements, a balancer on a node is left from an earlier endpoint.
    wanted: (cluster) => nodePlacements.find((one) => one === cluster.lb_placement) ?? '',
    running: (state) => state.balancer,
    what: 'the placement of the balancer',
    variables: ['lb_placement'],
  },
];

/**
 * Compares the settings of the inventory with those of a running cluster, which bootstrap must not change. Returns
 * undefined if they are equal.
 */
export function settingsRefusal(cluster: RuleCluster, states: ReadonlyMap<string, NodeState>): Refusal | undefined {
  const joined = [...states].filter(([, state]) => state.joined);
  const problems = compared.flatMap(({ wanted, running, what, variables }) => {
    const want = comparable(wanted(cluster));
    if (want === undefined) return [];
    const found = new Map<string, string[]>();
    for (const [host, state] of joined) {
      const value = comparable(running(state));
      if (value !== undefined && value !== want) addTo(found, value, host);
    }
    if (found.size === 0) return [];
    const values = [...found].map(
      ([value, hosts]) => `${value} on ${hosts.slice(0, 3).join(', ')}${hosts.length > 3 ? ' …' : ''}`,
    );
    return [
      {
        message: `${what} is ${values.join(' and ')}, and the inventory says ${want} (${variables.join(', ')})`,
        variables,
      },
    ];
  });
  const moving = joined.filter(([, state]) => state.moving).map(([host]) => host);
  if (problems.length === 0 && moving.length > 0)
    return {
      message: `The move of the endpoint has not ended on ${someOf(moving)}, so a new node might get the old one`,
      help: 'Run "hlb play move-endpoint.yml" again',
    };
  if (problems.length === 0) return undefined;
  const effects = problems.flatMap(({ variables }) => variables.map((name) => settings.get(name)?.change));
  return {
    message: `The cluster runs with other settings, which this playbook does not change: ${problems.map((one) => one.message).join('; ')}`,
    help: ['Set the variables to what runs.', ...new Set(effects)].join(' ').replace(/\.$/, ''),
  };
}

/** Reduces a version to its three numbers, because custom builds may have a suffix. */
function comparable(value: string | number): string | undefined {
  const text = value === 0 ? '' : String(value);
  return /^v\d+\.\d+\.\d+/.exec(text)?.[0] ?? (text === '' ? undefined : text);
}

export function addressesRefusal({ control_planes: controlPlanes }: RuleCluster): Refusal | undefined {
  const names = controlPlanes.map(({ address }) => address).filter((address) => isIP(address) === 0);
  if (names.length === 0) return undefined;
  return {
    message: `API servers need an IP address, not a name: ${names.join(', ')}`,
    help: 'Set "node_address" of each control plane in the inventory',
  };
}

/** An API server does not start if its address and the first range of services are of different families. */
export function rangesRefusal(cluster: RuleCluster): Refusal | undefined {
  const isIpv6 = cluster.control_planes.some(({ address }) => address.includes(':'));
  const others = (['pod_subnet', 'service_subnet'] as const).filter((name) => {
    const [first = ''] = cluster[name].split(',');
    return first !== '' && first.includes(':') !== isIpv6;
  });
  if (others.length === 0) return undefined;
  const family = isIpv6 ? 'IPv6' : 'IPv4';
  return {
    message: `The control planes have ${family} addresses, so the first range of these must be ${family}, too: ${others.join(', ')}`,
    help: 'Change the ranges in the inventory',
  };
}
