import { z } from 'zod';
import type { Basics } from '../../../model/machine/state.ts';
import { port, system } from '../../../../host/ask.ts';
import { crictlWords } from '../../../../host/crictl.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { hasJoined, progressQueries } from '../../../../modules/contract/kubeadm-progress.ts';
import { clockOffsetOf, clockQuery } from '../../host/clock.ts';
import { outputOf, type Probe, probe, succeeds } from '../../../../modules/lib/probe.ts';
import type { Params, Part } from './part.ts';

const facts = system(['hardware']);
const canNtp = probe('timedatectl', 'show', '--property=CanNTP', '--value');
const written = ['/etc/kubernetes', '/var', '/var/log', '/var/lib'];
const stored = ['etcd', 'containerd', 'kubelet', 'hlb'].map((name) => `/var/lib/${name}`);
/** df fails for the directories that do not exist yet, and lists the others. */
const disks = probe('df', '-Pk', '/', ...written, ...stored);

function fullestDisk(seen: Seen): Basics['fullest_disk'] {
  const listed = [...outputOf(seen, disks).matchAll(/ (\d+)% +(\/.*)$/gm)].map(([, used, path = '']) => ({
    path,
    free_percent: 100 - Number(used),
  }));
  return listed.sort((one, other) => one.free_percent - other.free_percent)[0] ?? null;
}

function tightestDisk(seen: Seen): Basics['tightest_disk'] {
  const listed = [...outputOf(seen, disks).matchAll(/ (\d+) +\d+% +(\/.*)$/gm)]
    .map(([, free, path = '']) => ({ path, free_mb: Math.floor(Number(free) / 1024) }))
    .filter(({ path }) => !['/var/log', '/etc/kubernetes', '/var/lib/kubelet'].includes(path));
  return listed.sort((one, other) => one.free_mb - other.free_mb)[0] ?? null;
}

/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
const portsOf = ({ cluster, node }: Params): readonly number[] => [
  ...(node.is_node ? [10_250] : []),
  ...(node.is_control_plane ? [cluster.api_port, 2379, 2380, 10_257, 10_259] : []),
  ...(node.runs_balancer ? [cluster.lb_port, node.lb_health_port] : []),
];

const proxy = probe('systemctl', 'show', '--property=Environment', 'containerd');

/** Returns the host that the balancer's image comes from, and the questions of which one must succeed without a proxy. */
function registryOf({ cluster, node }: Params): { readonly name: string; readonly ways: readonly Probe[] } | undefined {
  if (cluster.lb_placement !== 'static_pod' || !node.runs_balancer || cluster.offline_folder !== '') return undefined;
  const [registry = ''] = cluster.lb_image.split('/');
  if ([registry, '_default'].some((one) => node.registry_mirrors[one] !== undefined)) return undefined;
  const name = registry === 'docker.io' ? 'registry-1.docker.io' : registry.replace(/:\d+$/, '');
  return {
    name,
    ways: [
      probe('getent', 'hosts', name),
      probe(...crictlWords('inspecti', cluster.lb_image)),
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

export const basics: Part<Basics> = {
  observe: (p, seen) => {
    const registry = registryOf(p);
    const ways = registry === undefined ? [] : [...registry.ways, proxy];
    return [clockQuery, ...progressQueries(seen.maybe), facts, canNtp, disks, ...portsOf(p).map(port), ...ways];
  },
  read: (p, seen, { now }) => {
    const known = Facts.parse(seen(facts));
    return {
      joined: hasJoined(seen.maybe),
      clock_offset: clockOffsetOf(seen, now),
      can_ntp: outputOf(seen, canNtp).trim() === 'yes',
      fullest_disk: fullestDisk(seen),
      tightest_disk: tightestDisk(seen),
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
};
