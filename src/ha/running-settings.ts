import { addTo } from '../core/lists-by-key.ts';

/** The settings of one node of a running cluster. Settings that the node does not report are absent. */
export interface RunningSettings {
  /** The endpoint where the node reaches the cluster, such as `127.0.0.1:16443`. */
  readonly endpoint?: string;
  /** The port of the node's API server. */
  readonly apiPort?: number;
  /** The version of the node's kubelet, such as `v1.34.9`. */
  readonly version?: string;
  readonly cgroupDriver?: string;
  /** The placement of the node's balancer, such as `static_pod`. */
  readonly placement?: string;
}

interface Setting {
  readonly name: keyof RunningSettings;
  readonly what: string;
  /** The variables that determine the setting. */
  readonly variables: string;
  /** How to change the setting of a running cluster. */
  readonly help: string;
}

const settings: readonly Setting[] = [
  {
    name: 'endpoint',
    what: 'the endpoint of the cluster',
    variables: 'lb_placement, lb_port, vip_address, vip_name, control_plane_endpoint',
    help: 'migrate-balancers.yml moves the nodes to another "lb_port" while both are served; another address needs a new cluster',
  },
  {
    name: 'apiPort',
    what: 'the port of the API server',
    variables: 'api_port',
    help: 'the API servers listen on the old one, and no balancer would find them',
  },
  {
    name: 'version',
    what: 'the version of Kubernetes',
    variables: 'kubernetes_version',
    help: 'upgrade.yml upgrades the nodes, one after the other',
  },
  {
    name: 'cgroupDriver',
    what: 'the cgroup driver',
    variables: 'cgroup_driver',
    help: 'kubelet and containerd of a running node must change it together, without pods: drain and reinstall the node',
  },
  {
    name: 'placement',
    what: 'the placement of the balancer',
    variables: 'lb_placement',
    help: 'migrate-balancers.yml moves the balancers between static_pod and service, one node at a time',
  },
];

/**
 * Compares the settings of the inventory with those of a running cluster, which bootstrap must not change. Returns
 * undefined if they are equal.
 */
export function settingsProblem(
  running: ReadonlyMap<string, RunningSettings>,
  wanted: RunningSettings,
): { readonly message: string; readonly help: string } | undefined {
  const problems = settings.flatMap(({ name, what, variables, help }) => {
    const want = comparable(wanted[name]);
    if (want === undefined) return [];
    const found = new Map<string, string[]>();
    for (const [host, have] of running) {
      const value = comparable(have[name]);
      if (value !== undefined && value !== want) addTo(found, value, host);
    }
    if (found.size === 0) return [];
    const values = [...found].map(
      ([value, hosts]) => `${value} on ${hosts.slice(0, 3).join(', ')}${hosts.length > 3 ? ' …' : ''}`,
    );
    return [{ message: `${what} is ${values.join(' and ')}, and the inventory says ${want} (${variables})`, help }];
  });
  if (problems.length === 0) return undefined;
  return {
    message: `The cluster runs with other settings, which this playbook does not change: ${problems.map((one) => one.message).join('; ')}`,
    help: `Set the variables to what runs. To change them: ${problems.map((one) => one.help).join('; ')}`,
  };
}

/** Reduces a version to its three numbers, because custom builds may have a suffix. */
function comparable(value: string | number | undefined): string | undefined {
  const text = value === undefined ? '' : String(value);
  return /^v\d+\.\d+\.\d+/.exec(text)?.[0] ?? (text === '' ? undefined : text);
}
