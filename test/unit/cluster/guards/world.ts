import { ClusterSettings, HostSettings } from '../../../../src/cluster/model/settings/all.ts';
import { clusterModel, nodeModel } from '../../../../src/cluster/model/settings/topology.ts';
import type { Json } from '../../../../src/core/value.ts';
import { writtenHash } from '../../../../src/cluster/balancer/haproxy/config.ts';
import type { Known } from '../../../../src/host/facts.ts';
import { keyOf } from '../../../../src/host/key.ts';
import type { AnyFact, ContainersFact, Observation } from '../../../../src/host/observation.ts';
import type { Disrupts, ListedServer, Listing } from '../../../../src/modules/contract/define.ts';
import type {
  Cluster,
  Disruption,
  Guard,
  GuardVerdict,
  HostSnapshot,
  Situation,
  Snapshot,
} from '../../../../src/modules/contract/guard.ts';

/** The endpoint in a node's kubeconfig, the address to which it resolves, and the control planes that answer there. */
export interface Used {
  readonly endpoint: string;
  readonly address: string;
  readonly answers: readonly string[];
  /** What else the node says of the address, such as "holds". */
  readonly also?: readonly string[];
  /** The only program that uses it. The node itself then uses its balancer. */
  readonly client?: string;
}

/** Control planes cp1, cp2, … and workers w1, w2, … of a cluster, as they would answer. */
export interface World {
  /** By control plane: what its API server answers to /readyz; 0 for nothing. */
  readonly ready: Readonly<Record<string, number>>;
  /** By node: the servers that its balancer has loaded, a `-` behind those that are down there; `none` where none runs. */
  readonly loaded: Readonly<Record<string, readonly string[] | 'none'>>;
  /** Balancers tell the addresses of their servers, too. */
  readonly sockets?: boolean;
  /** By node: the text of its balancer's configuration, which is what is served too. */
  readonly configs?: Readonly<Record<string, string>>;
  /** By node. The others use their balancer. */
  readonly used?: Readonly<Record<string, Used>>;
  readonly unreachable?: readonly string[];
  /** Nodes without a kubelet.conf. */
  readonly apart?: readonly string[];
  /** By member: healthy or not, or its problem; a name with `?` behind it is a learner. */
  readonly etcd?: Readonly<Record<string, boolean | string>>;
  /** Control planes where kube-vip runs. */
  readonly announcers?: readonly string[];
  /** By host: its answer to any question, for guards that ask one. */
  readonly told?: Readonly<Record<string, AnyFact>>;
  /** The settings of the cluster. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly variables?: Readonly<Record<string, Readonly<Record<string, Json>>>>;
}

const addressOf = (name: string): string =>
  `10.0.0.${10 + Number(/\d+$/.exec(name)?.[0] ?? 0)}${name.startsWith('w') ? 0 : ''}`;

export const serverOf = (name: string): ListedServer => ({ name, address: addressOf(name), port: 6443 });

function hostsOf(world: World): readonly string[] {
  return Object.keys(world.loaded).sort();
}

const groupOf = (name: string): string =>
  name.startsWith('cp')
    ? 'control_plane'
    : name.startsWith('lb')
      ? 'balancers'
      : name.startsWith('w')
        ? 'workers'
        : 'others';

function clusterOf(world: World): Cluster {
  const described = hostsOf(world).map((name) => ({
    name,
    groups: [groupOf(name)],
    ansibleHost: addressOf(name),
    settings: HostSettings.parse({}),
    places: {},
  }));
  const inGroup = (group: string) => described.filter(({ groups }) => groups.includes(group));
  const model = clusterModel({
    settings: ClusterSettings.parse(world.settings ?? {}),
    places: {},
    inventoryFile: '/inventory.yml',
    controlPlanes: inGroup('control_plane'),
    workers: inGroup('workers'),
    balancers: inGroup('balancers'),
  });
  const hosts = described.map((host) => {
    const variables: Readonly<Record<string, Json>> = {
      hlb_cluster: model,
      hlb_node: nodeModel(model, host),
      ansible_host: host.ansibleHost,
      ...world.variables?.[host.name],
    };
    return { name: host.name, groups: host.groups, get: (variable: string) => variables[variable] };
  });
  return {
    hosts,
    match: (pattern) =>
      hosts.filter((host) => host.groups.includes(pattern) || host.name === pattern).map((host) => host.name),
  };
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const answer = (status: number, text = ''): AnyFact => ({
  status,
  headers: {},
  body: bytes(text),
  ...(status === 0 ? { error: 'Connection refused' } : {}),
});

const noFile: AnyFact = { exists: false, parentMissing: false };
const someFile = {
  exists: true,
  type: 'file',
  mode: 0o600,
  uid: 0,
  gid: 0,
  owner: 'root',
  group: 'root',
  size: 1,
  mtime: 0,
  atime: 0,
  ctime: 0,
  inode: 1,
  device: 1,
  links: 1,
  hashes: {},
} as const satisfies AnyFact;

function httpFact(world: World, host: string, url: string): AnyFact {
  const loaded = world.loaded[host] ?? 'none';
  if (url.includes('/hlb-') && loaded === 'none') return answer(0);
  if (url.endsWith('/hlb-config')) return answer(200, writtenHash(world.configs?.[host] ?? '') ?? 'a'.repeat(64));
  if (url.endsWith('/hlb-servers') && loaded !== 'none') {
    const words = loaded.map((name) => (name.endsWith('-') ? `${name.slice(0, -1)}=0` : `${name}=1`));
    return answer(200, `${words.length} ${words.join(' ')}`);
  }
  const name = Object.keys(world.ready).find((one) => url === `https://${addressOf(one)}:6443/readyz`);
  return answer(name === undefined ? 0 : (world.ready[name] ?? 0));
}

function socketFact({ loaded, sockets = false }: World, host: string): AnyFact {
  const listed = loaded[host] ?? 'none';
  if (!sockets || listed === 'none') return { answers: [], error: 'No such file' };
  const servers = listed.map((one) => ({ name: one.replace('-', ''), up: !one.endsWith('-') }));
  const stat = servers.map(({ name, up }) => `apiservers,${name},${up ? 'UP' : 'DOWN'},1,0,,`);
  const state = servers.map(({ name, up }) => `apiservers ${name} ${addressOf(name)} ${up ? 2 : 0} 0 1 6443`);
  return {
    answers: [
      'Version: 3.2.0\n',
      ['# pxname,svname,status,weight,scur,check_status,check_code', ...stat].join('\n'),
      ['1', '# be_name srv_name srv_addr srv_op_state srv_admin_state srv_uweight srv_port', ...state].join('\n'),
    ],
  };
}

function etcdFact({ etcd }: World, host: string): AnyFact | undefined {
  if (etcd?.[host] === undefined) return undefined;
  const members = Object.entries(etcd).map(([name, healthy]) => {
    const address = addressOf(name.replace('?', ''));
    const list = `started, ${name.replace('?', '')}, https://${address}:2380, https://${address}:2379, ${name.endsWith('?')}`;
    const state =
      healthy === true ? 'healthy: took 1ms' : `unhealthy: failed to commit proposal: ${healthy || 'no answer'}`;
    return { list, health: `https://${address}:2379 is ${state}` };
  });
  const list = members.map((one, index) => `a${index}, ${one.list}`);
  return { code: 0, stdout: `${list.join('\n')}\n\n${members.map((one) => one.health).join('\n')}\n`, stderr: '' };
}

/** Undefined where the host has no answer to such a question. */
function containersOf({ announcers = [] }: World, host: string, pod: string | undefined): ContainersFact['containers'] {
  if (pod !== 'kube-vip' || !announcers.includes(host)) return [];
  const image = 'ghcr.io/kube-vip/kube-vip';
  const ids = { id: 'c', sandboxId: 's', pid: 7, createdAt: 0 };
  return [{ ...ids, name: 'kube-vip', pod: `kube-vip-${host}`, attempt: 0, state: 'running', image }];
}

function usedFact(used: Used | undefined, script: string): AnyFact | undefined {
  if (used === undefined) return undefined;
  const { endpoint, address, answers, also = [], client } = used;
  const first =
    client === undefined ? [`https://${endpoint}`] : ['https://127.0.0.1:16443', `https://${endpoint} ${client}`];
  const found = answers.length === 0 ? ['failed 7'] : answers.map((name) => `server ${addressOf(name)}:6443`);
  const lines = script.startsWith('# hlb-endpoint')
    ? [...first, `${address}  STREAM name`]
    : [...found, ...also].map((line) => `${address} ${line}`);
  return { code: 0, stdout: `${lines.join('\n')}\n`, stderr: '' };
}

function factOf(world: World, host: string, asked: Observation): AnyFact | undefined {
  if (world.told !== undefined) return world.told[host];
  if (asked.kind === 'file') {
    const config = asked.path.endsWith('/haproxy.cfg') ? world.configs?.[host] : undefined;
    if (config !== undefined) return { ...someFile, content: bytes(config) };
    const isJoined = asked.path === '/etc/kubernetes/kubelet.conf' && !(world.apart ?? []).includes(host);
    return isJoined ? someFile : noFile;
  }
  if (asked.kind === 'containers') return { sandboxes: [], containers: containersOf(world, host, asked.pod) };
  if (asked.kind === 'haproxy') return socketFact(world, host);
  if (asked.kind === 'http') return httpFact(world, host, asked.url);
  if (asked.kind !== 'command') return undefined;
  return asked.argv[2]?.startsWith('# hlb-') ? usedFact(world.used?.[host], asked.argv[2]) : etcdFact(world, host);
}

export interface Work {
  readonly disrupts?: readonly Disrupts[];
  readonly lists?: readonly (readonly string[] | Extract<Listing, string>)[];
  readonly problem?: string;
}

/** The inventory of a world, and what a guard sees when it looks at it. */
function lookAt(
  guard: Guard,
  params: unknown,
  world: World,
): { readonly cluster: Cluster; readonly snapshot: Snapshot } {
  const cluster = clusterOf(world);
  const snapshot = new Map<string, HostSnapshot>();
  for (let round = 0; round < 4; round += 1) {
    for (const [host, asked] of guard.observe(params, cluster, snapshot)) {
      if ((world.unreachable ?? []).includes(host)) {
        snapshot.set(host, { kind: 'unreachable', reason: 'Connection refused' });
        continue;
      }
      const facts = new Map<string, Known>();
      for (const observation of asked) {
        const fact = factOf(world, host, observation);
        const problem = { message: 'This host cannot say' };
        facts.set(keyOf(observation), fact === undefined ? { observation, problem } : { observation, fact });
      }
      snapshot.set(host, { kind: 'seen', facts });
    }
  }
  return { cluster, snapshot };
}

/** What a guard says of a world while this work is done, by host. */
export function ask(
  guard: Guard,
  args: Readonly<Record<string, unknown>>,
  world: World,
  work: Readonly<Record<string, Work>> = {},
  moment: Situation['moment'] = 'batch',
): GuardVerdict {
  const params = guard.params.parse(args);
  return guard.verdict(params, { ...lookAt(guard, params, world), disruptions: takenOf(work), moment });
}

/** The hosts that a guard wants to ask about this work. */
export function askConcerns(
  guard: Guard,
  args: Readonly<Record<string, unknown>>,
  world: World,
  work: Readonly<Record<string, Work>>,
): string {
  const params = guard.params.parse(args);
  const names = guard.concerns?.(params, { ...lookAt(guard, params, world), disruptions: takenOf(work) }) ?? 'all';
  return names === 'all' ? names : [...new Set(names)].join(' ');
}

/** What a guard says of a host that gets back what it had in the world before. */
export function askUndo(guard: Guard, before: World, now: World, host: string): GuardVerdict | undefined {
  const params = guard.params.parse({});
  const disruptions = takenOf({ [host]: {} });
  return guard.undo?.(params, { ...lookAt(guard, params, now), disruptions }, lookAt(guard, params, before).snapshot);
}

function takenOf(work: Readonly<Record<string, Work>>): ReadonlyMap<string, Disruption> {
  return new Map(
    Object.entries(work).map(([host, { disrupts = [], lists = [], ...rest }]): [string, Disruption] => [
      host,
      {
        ...rest,
        disrupts: new Set(disrupts),
        lists: lists.map((list) => (typeof list === 'string' ? list : list.map(serverOf))),
      },
    ]),
  );
}

/** Live API servers by node, as the guard counts them. */
export function askBackends(guard: Guard, world: World): Readonly<Record<string, number | 'unknown'>> {
  const params = guard.params.parse({});
  const { cluster, snapshot } = lookAt(guard, params, world);
  return Object.fromEntries((guard.backends?.(params, cluster, snapshot) ?? []).map(({ node, live }) => [node, live]));
}
