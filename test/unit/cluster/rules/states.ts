import {
  answered,
  type ClusterState,
  type ComponentState,
  type Etcd,
  type KubeNode,
  type NodeState,
  notAsked,
} from '../../../../src/cluster/model/snapshot.ts';
import { type Described, modelOf } from '../described.ts';

/** A healthy cluster of three control planes and a worker, for cases that change one thing. */

export const hosts = ['cp1', 'cp2', 'cp3', 'w1'];
const version = 'v1.34.9';

/** `groups` are more lines of the inventory. */
export const inventory = (vars: object = {}, groups = ''): Promise<Described> =>
  modelOf(`
all: {vars: ${JSON.stringify({ kubernetes_version: version, ...vars })}}
control_plane:
  hosts: {cp1: {ansible_host: 192.0.2.1}, cp2: {ansible_host: 192.0.2.2}, cp3: {ansible_host: 192.0.2.3}}
workers:
  hosts: {w1: {ansible_host: 192.0.2.11}}
${groups}
`);

export const fresh = (name: string): NodeState => ({
  belongs: false,
  joined: false,
  unfinished: '',
  control_plane: false,
  api_ready: false,
  problem: 'it runs no API server',
  ca: [],
  endpoint_answers: false,
  node_name: name,
  version: '',
  endpoint: '',
  api_port: 0,
  cgroup_driver: '',
  balancer: '',
  kube_vip: false,
  moving: false,
  kubelet_healthy: false,
  reboot_required: false,
  clock_offset: 0,
  certificates: notAsked,
  components: notAsked,
  versions: notAsked,
});

export const certificates = (days: number, { renewable = true, ca = 3000 } = {}): NodeState['certificates'] =>
  answered({
    leaves: [
      { name: 'admin.conf', days: 365, renewable: true },
      { name: 'apiserver', days, renewable },
    ],
    authorities: [{ name: 'ca', days: ca }],
  });

/** etcd is up to date; the API server is too, unless `apiServer` says otherwise. */
export const components = (apiServer: Partial<ComponentState> = {}): NodeState['components'] =>
  answered([
    { name: 'etcd', manifest: 'present', started_at: 2000, files: [{ path: '/etcd.crt', changed_at: 1000 }] },
    {
      name: 'kube-apiserver',
      manifest: 'present',
      started_at: 2000,
      files: [{ path: '/apiserver.crt', changed_at: 1000 }],
      ...apiServer,
    },
  ]);

/** `pods` is null on a worker. */
export const versions = (installed: string, pods: string | null): NodeState['versions'] =>
  answered({ kubeadm: installed, kubelet: installed, pods: pods === null ? null : { 'kube-apiserver': pods } });

export function healthy(name: string): NodeState {
  const worker: NodeState = {
    ...fresh(name),
    belongs: true,
    joined: true,
    ca: ['aa'],
    endpoint_answers: true,
    version,
    endpoint: '127.0.0.1:16443',
    cgroup_driver: 'systemd',
    balancer: 'static_pod',
    kubelet_healthy: true,
    versions: versions(version, null),
  };
  if (!name.startsWith('cp')) return worker;
  return {
    ...worker,
    control_plane: true,
    api_ready: true,
    problem: '',
    api_port: 6443,
    certificates: certificates(300),
    components: components(),
    versions: versions(version, version),
  };
}

/** The members are those of the numbered control planes. */
export function etcd(numbers: readonly number[], down: readonly number[] = []): ClusterState['etcd'] {
  const members: Etcd['members'] = numbers.map((number) => ({
    id: `${number}f`,
    name: `cp${number}`,
    addresses: [`192.0.2.${number}`],
    learner: false,
    healthy: !down.includes(number),
    problem: down.includes(number) ? 'context deadline exceeded' : '',
  }));
  return answered({ members, voting: numbers.length, healthy: numbers.length - down.length });
}

export function kubeNodeOf(name: string, changes: Partial<KubeNode> | null = {}): KubeNode {
  const taint = { key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule' };
  return {
    ready: true,
    version,
    addresses: [],
    cordoned_by_hlb: false,
    labels: {},
    annotations: {},
    taints: name.startsWith('cp') ? [taint] : [],
    ...changes,
  };
}

/** The Nodes of all hosts; null deletes one. */
export function nodes(changes: Readonly<Record<string, Partial<KubeNode> | null>> = {}): ClusterState['nodes'] {
  const kept = hosts.filter((name) => changes[name] !== null);
  return answered(Object.fromEntries(kept.map((name) => [name, kubeNodeOf(name, changes[name])])));
}

/** The answer about kubeadm's objects if these, which every cluster needs, are missing. */
export const lacking = (...names: readonly string[]): NonNullable<ClusterState['objects']> =>
  answered({
    problems: names.map((name) => ({ purpose: 'cluster' as const, text: `${name} is missing`, objects: [name] })),
    is_empty: false,
  });

export const api: ClusterState = { version: answered(version), nodes: nodes(), etcd: etcd([1, 2, 3]) };

const known = nodes();
/** The Nodes of all hosts, and w2, which the inventory lacks. */
export const withStranger = answered(
  Object.fromEntries(
    Object.entries(known.answered ? known.value : {}).flatMap(([name, node]) => [
      [name, node] as const,
      ['w2', node] as const,
    ]),
  ),
);
