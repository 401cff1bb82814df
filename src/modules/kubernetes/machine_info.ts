import { z } from 'zod';
import { ClusterModel } from '../../cluster/model.ts';
import { RuleNode } from '../../cluster/rules/rule.ts';
import { MachineState } from '../../cluster/state.ts';
import { attempt, command, file, port, system } from '../../host/ask.ts';
import type { AttemptQuery, CommandQuery } from '../../host/observation.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { kubeletKubeconfig } from '../../module/kubernetes.ts';
import { plan } from '../../module/plan.ts';
import { clusterParam, nodeParam } from '../lib/cluster-params.ts';
import { clockOffsetOf, clockQuery } from '../lib/node-state.ts';

const params = z.strictObject({
  cluster: clusterParam(
    z.object(ClusterModel.pick({ api_port: true, lb_image: true, lb_placement: true, lb_port: true }).shape),
  ),
  node: nodeParam(RuleNode.pick({ is_control_plane: true, runs_balancer: true })),
});
type Params = z.output<typeof params>;

type Probe = AttemptQuery<CommandQuery>;

/** A host that is not prepared yet may lack any of these programs. */
const probe = (...argv: readonly string[]): Probe => attempt(command(argv, { answers: 'any' }));

function outputOf(seen: Seen, query: Probe): string {
  const found = seen(query);
  return found.answered ? found.fact.stdout : '';
}

function succeeds(seen: Seen, query: Probe): boolean {
  const found = seen(query);
  return found.answered && found.fact.code === 0;
}

const joined = file(kubeletKubeconfig);
const facts = system(['hardware']);
const canNtp = probe('timedatectl', 'show', '--property=CanNTP', '--value');
const written = ['/etc/kubernetes', '/var', '/var/log', '/var/lib'];
const stored = ['etcd', 'containerd', 'kubelet', 'hlb'].map((name) => `/var/lib/${name}`);
/** df fails for the directories that do not exist yet, and lists the others. */
const disks = probe('df', '-Pk', '/', ...written, ...stored);

function fullestDisk(seen: Seen): MachineState['fullest_disk'] {
  const listed = [...outputOf(seen, disks).matchAll(/ (\d+)% +(\/.*)$/gm)].map(([, used, path = '']) => ({
    path,
    free_percent: 100 - Number(used),
  }));
  return listed.sort((one, other) => one.free_percent - other.free_percent)[0] ?? null;
}

/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
const portsOf = ({ cluster, node }: Params): readonly number[] => [
  10_250,
  ...(node.is_control_plane ? [cluster.api_port, 2379, 2380, 10_257, 10_259] : []),
  ...(node.runs_balancer ? [cluster.lb_port] : []),
];

const proxy = probe('systemctl', 'show', '--property=Environment', 'containerd');

/** Returns the host that the balancer's image comes from, and the questions of which one must succeed without a proxy. */
function registryOf({ cluster, node }: Params): { readonly name: string; readonly ways: readonly Probe[] } | undefined {
  if (cluster.lb_placement !== 'static_pod' || !node.runs_balancer) return undefined;
  const registry = /^([^/]*[.:][^/]*|localhost)\//.exec(cluster.lb_image)?.[1] ?? 'docker.io';
  const name = registry === 'docker.io' ? 'registry-1.docker.io' : registry.replace(/:\d+$/, '');
  return {
    name,
    ways: [
      probe('getent', 'hosts', name),
      probe('crictl', 'inspecti', cluster.lb_image),
      ...[registry, '_default'].map((one) => probe('test', '-e', `/etc/containerd/certs.d/${one}/hosts.toml`)),
      probe('grep', '-qsE', String.raw`registry\.mirrors.*["'](\*|${registry})["']`, '/etc/containerd/config.toml'),
    ],
  };
}

function unresolvedRegistry(p: Params, seen: Seen): string {
  const registry = registryOf(p);
  if (registry === undefined || registry.ways.some((way) => succeeds(seen, way))) return '';
  return /https_proxy=/i.test(outputOf(seen, proxy)) ? '' : registry.name;
}

const Facts = z.object({
  service_mgr: z.string().catch('unknown'),
  pkg_mgr: z.string().catch('unknown'),
  processor_vcpus: z.int().catch(0),
  memtotal_mb: z.int().catch(0),
  nodename: z.string().catch(''),
  hostname: z.string().catch(''),
});

export default defineModule({
  name: 'machine_info',
  summary:
    'Reports the properties of a machine that matter to a node: its clock, disks, free ports, size, name and access to a registry',
  examples: ['machine_info: {}\nregister: machine'],
  params,
  returns: MachineState,
  convergence: () => 'reads',
  observe: (p) => {
    const registry = registryOf(p);
    const ways = registry === undefined ? [] : [...registry.ways, proxy];
    return [clockQuery, joined, facts, canNtp, disks, ...portsOf(p).map(port), ...ways];
  },
  plan: () => plan([], { why: 'asking changes nothing' }),
  result: (p, seen, _plan, _done, _inputs, { now }): MachineState => {
    const known = Facts.parse(seen(facts));
    return {
      joined: seen(joined).exists,
      clock_offset: clockOffsetOf(seen, now),
      can_ntp: outputOf(seen, canNtp).trim() === 'yes',
      fullest_disk: fullestDisk(seen),
      ports_in_use: portsOf(p).filter((number) => seen(port(number)).listeners.length > 0),
      unresolved_registry: unresolvedRegistry(p, seen),
      service_manager: known.service_mgr,
      package_manager: known.pkg_mgr,
      processors: known.processor_vcpus,
      memory_mb: known.memtotal_mb,
      node_name: known.nodename.toLowerCase(),
      hostname: known.hostname,
    };
  },
});
