import type { AddonRow } from '../../cluster/addons/row.ts';
import { ageText, type LastBackup } from '../../cluster/backup/schedule.ts';
import { formatKeptFolders, type KeptFolder } from '../../cluster/etcd/kept-data.ts';
import { type Paint, painter } from '../../core/paint.ts';
import { printableLine } from '../../core/printable.ts';
import { someOf } from '../../core/some-of.ts';
import { tableLines } from '../../core/table-lines.ts';
import { readyText } from '../../cluster/guards/availability/api-server.ts';
import type {
  ApiServerStatus,
  ClusterStatus,
  EndpointStatus,
  EtcdStatus,
  NodeStatus,
} from '../../cluster/guards/availability/cluster-status.ts';
import { marginText } from '../../cluster/guards/availability/margin.ts';
import { counted } from '../../report/counted.ts';
import type { Overview } from '../../cluster/rules/overview.ts';

const header = ['node', 'backend', 'state', 'weight', 'sessions', 'check', 'config', 'haproxy', 'container'] as const;

/** Formats a table, followed by the numbers of the cluster. Without `overview`, it has a row per node and backend. */
export function statusText(status: ClusterStatus, color: boolean, overview?: Overview): readonly string[] {
  const paint = painter(color);
  const rows = status.nodes.flatMap((node) => nodeRows(node, paint));
  const table = status.nodes.length === 0 ? [] : [...tableLines([header, ...rows]), ''];
  const lost = status.unreachable
    .filter(({ host, reason }) => !status.nodes.some(({ node, problem }) => node === host && problem?.includes(reason)))
    .map(({ host, reason }) => line('not asked', paint('red', `${host}: ${reason}`)));
  return [
    ...(overview === undefined ? table : overviewTable(overview, status, paint)),
    line('API', status.apiServers.map((server) => apiText(server, paint)).join('   ')),
    ...(status.vip === undefined ? [] : [line('address', addressText(status.vip, paint))]),
    ...status.endpoints.map((one) => line('endpoint', endpointText(one, status.apiServers.length, paint))),
    line('etcd', etcdText(status.etcd, paint)),
    ...lost,
    ...status.unfinished.map(({ host, command, playbook }) =>
      line('kubeadm', paint('red', `${host}: "kubeadm ${command}" has not finished; ${playbook} completes it`)),
    ),
    line('margin', paint(status.margin.safe ? 'green' : 'red', marginText(status.margin, status.vip?.address))),
  ];
}

const versionCell = (version: string | null): string => printableLine(version ?? '-').slice(0, 30);

function apiServerCell({ api_server: server }: Overview['nodes'][number]): string {
  if (server === null) return '-';
  return versionCell(server.version) + (server.emulated === null ? '' : ` (emulates ${versionCell(server.emulated)})`);
}

function overviewTable(overview: Overview, status: ClusterStatus, paint: Paint): readonly string[] {
  const { name, version, nodes, reversible_upgrade: upgrade } = overview;
  const hasTwoVersions = nodes.some((node) => node.api_server !== null && apiServerCell(node) !== node.version);
  const balancers = new Map(status.nodes.map((one) => [one.node, one]));
  const rows = nodes.map((node) => {
    const { backends = [], problem } = balancers.get(node.name) ?? {};
    const down = backends.flatMap(({ server, up, status: state = 'DOWN' }) =>
      up ? [] : `${server} ${up === undefined ? 'not asked' : state}`,
    );
    const live = backends.length === 0 ? [] : `${backends.length - down.length} of ${backends.length} up`;
    return [
      node.name,
      node.role,
      versionCell(node.version),
      ...(hasTwoVersions ? [apiServerCell(node)] : []),
      paint(node.status === 'Ready' ? 'green' : 'yellow', node.status),
      [live, down, problem ?? []].flat().join(', '),
    ];
  });
  const title = `Cluster "${name}"${version === null ? '' : `, Kubernetes ${version}`}`;
  const versions = hasTwoVersions ? ['kubelet', 'API server'] : ['version'];
  return [
    paint('bold', upgrade === null ? title : `${title}, in a reversible upgrade to ${versionCell(upgrade.to)}`),
    '',
    ...tableLines([['node', 'role', ...versions, 'status', 'API backends'], ...rows]),
    '',
  ];
}

/** `hasSchedule` is true if the backups of the control planes get a line of their own. */
export function upkeepLines(
  { next_expiry: next, local_backup: local }: Overview,
  hasSchedule: boolean,
): readonly string[] {
  const expiry =
    next && `${next.name} on ${next.host} ${next.days < 0 ? 'has expired' : `expires in ${counted(next.days, 'day')}`}`;
  return [
    ...(expiry === null ? [] : [line('expiry', `the certificate ${expiry}`)]),
    ...(local === null && hasSchedule ? [] : [line('backup', local ?? 'none on this machine; "hlb backup" saves one')]),
  ];
}

export function backupLine(last: (LastBackup & { readonly host: string }) | undefined, paint: Paint): string {
  if (last === undefined) return line('backup', paint('red', 'no control plane has a good one'));
  return line('backup', `${ageText(last.age_seconds)} old: ${last.file} on ${last.host}`);
}

export const keptLine = (host: string, folders: readonly KeptFolder[]): string =>
  line('old etcd', `${host}: ${formatKeptFolders(folders)}`);

export function addonLines(addons: readonly AddonRow[], paint: Paint): readonly string[] {
  const rows = addons.map(({ name, version, state, detail }) => [
    printableLine(name),
    printableLine(version ?? '-'),
    paint(state === 'ready' ? 'green' : 'yellow', printableLine(detail === '' ? state : `${state}: ${detail}`)),
  ]);
  return tableLines(rows).map((row) => line('add-on', row));
}

/** Returns the rows of a node. The first row also contains the values that apply to the whole node. */
function nodeRows(node: NodeStatus, paint: Paint): readonly (readonly string[])[] {
  const name = node.apart ? `${node.node} (has not joined)` : node.node;
  const container = node.container === undefined ? '' : `${node.container.id.slice(0, 8)} #${node.container.attempt}`;
  const known = [configCell(node, paint), node.version?.replace(/-.*$/, '') ?? '', container];
  if (node.backends.length === 0) {
    const problem = node.problem ?? 'it lists no server';
    return [[name, paint(node.apart ? 'dim' : 'red', problem)]];
  }
  const rows = node.backends.map(({ server, up, status, weight, sessions, check }, index) => [
    index === 0 ? name : '',
    server,
    up === undefined ? paint('yellow', 'not asked') : paint(up ? 'green' : 'red', status ?? (up ? 'UP' : 'DOWN')),
    weight === undefined ? '' : String(weight),
    sessions === undefined ? '' : String(sessions),
    check ?? '',
    ...(index === 0 ? known : []),
  ]);
  return node.problem === undefined ? rows : [...rows, ['', paint('yellow', node.problem)]];
}

/**
 * Formats the hash of the loaded configuration. Also shows the hash of the file on the host if it differs, since a
 * reload would load that.
 */
function configCell({ servedHash, fileHash, reloadFailed }: NodeStatus, paint: Paint): string {
  const failed = reloadFailed ? ' (the last reload failed)' : '';
  const style = (text: string): string => paint('yellow', `${text}${failed}`);
  if (servedHash === undefined) return style("not hlb's");
  if (fileHash === servedHash && !reloadFailed) return servedHash.slice(0, 8);
  if (fileHash === servedHash) return style(servedHash.slice(0, 8));
  return style(`${servedHash.slice(0, 8)}, file ${fileHash?.slice(0, 8) ?? "not hlb's"}`);
}

const apiText = (server: ApiServerStatus, paint: Paint): string =>
  `${server.name} ${paint(server.ready ? 'green' : 'red', readyText(server))}`;

function addressText(vip: NonNullable<ClusterStatus['vip']>, paint: Paint): string {
  const { address, holders, announcers, problem } = vip;
  const place = `on ${holders.join(', ') || 'no control plane'}`;
  const shown = problem === undefined ? paint('green', place) : paint('red', `${place}: ${problem}`);
  return `${address} ${shown}; kube-vip runs on ${announcers.join(', ') || 'none'}`;
}

function endpointText(status: EndpointStatus, total: number, paint: Paint): string {
  const { endpoint, client, nodes, servers, problem } = status;
  const used = `${endpoint}, used by ${client === undefined ? someOf(nodes) : `${client} on ${someOf(nodes)}`},`;
  if (problem !== undefined) return `${used} ${paint('red', `leads to no API server: ${problem}`)}`;
  const names = servers.join(', ');
  return `${used} ${servers.length < total ? paint('yellow', `leads only to ${names}`) : paint('green', `leads to ${names}`)}`;
}

function etcdText(etcd: EtcdStatus, paint: Paint): string {
  if (etcd.kind === 'unknown') return paint('yellow', `not known: ${etcd.reason}`);
  const members = etcd.members.map((member) => {
    const { name, id, learner, healthy, problem, addresses } = member;
    const isUnknown = etcd.unknown.includes(member);
    const role = `${learner ? ' (learner)' : ''}${isUnknown ? ` (${addresses.join(', ')}, not in the inventory)` : ''}`;
    const state = healthy ? paint('green', 'healthy') : paint('red', problem ?? 'not healthy');
    return `${name === '' ? id : name}${role} ${state}`;
  });
  return `${etcd.healthy} of ${etcd.voting} voting members healthy, quorum ${etcd.quorum}, tolerates ${counted(etcd.spare, 'failure')}: ${members.join('   ')}`;
}

function line(label: string, text: string): string {
  return `${label.padEnd(10)}${text}`;
}
