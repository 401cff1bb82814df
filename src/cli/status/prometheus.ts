import { basename } from 'node:path';
import { timeInName } from '../../cluster/backup/contents.ts';
import type { DiagnosedStatus } from '../../cluster/guards/availability/diagnosed-status.ts';
import { printableLine } from '../../core/printable.ts';

// The text format of Prometheus: https://prometheus.io/docs/instrumenting/exposition_formats/
// The names and labels are stable. An unknown value has no sample, except for those that say whether something works.

type Sample = readonly [value: number | boolean, labels?: Readonly<Record<string, string>>];

interface Gauge {
  readonly name: string;
  readonly help: string;
  readonly samples: readonly Sample[];
}

const gauge = (name: string, help: string, samples: readonly Sample[]): Gauge => ({ name, help, samples });

function clusterGauges({ verdict, broken, overview, addons = [] }: DiagnosedStatus, now: number): readonly Gauge[] {
  const findings = [...broken, ...(overview?.notices ?? [])];
  const countOf = (kind: string): number => findings.flatMap((one) => (one.kind === kind ? one.hosts : [])).length;
  return [
    gauge('status_timestamp_seconds', 'When hlb has asked the cluster.', [[Math.floor(now / 1000)]]),
    gauge('cluster_healthy', 'Whether all hosts answer and nothing is broken.', [[verdict === 'ok']]),
    gauge(
      'findings',
      'The findings that hlb status lists, counted once for each host.',
      ['broken', 'refused', 'due', 'drift', 'warning', 'optional'].map((kind) => [countOf(kind), { kind }]),
    ),
    gauge(
      'addon_ready',
      'Whether an add-on that hlb manages is installed and ready.',
      addons
        .filter(({ state }) => state !== 'handed over' && state !== 'removed')
        .map(({ name, state }) => [state === 'ready', { name }]),
    ),
  ];
}

function hostGauges({ overview, unreachable }: DiagnosedStatus): readonly Gauge[] {
  const hosts = overview?.nodes ?? [];
  const nodes = hosts.filter(({ role }) => role !== 'load balancer');
  const silent = new Set(unreachable.map(({ host }) => host));
  return [
    gauge(
      'host_up',
      'Whether the host has answered all questions of hlb.',
      hosts.map(({ name }) => [!silent.has(name), { host: name }]),
    ),
    gauge(
      'node_ready',
      'Whether the API reports the Node as Ready.',
      nodes.map(({ name, status }) => [status.startsWith('Ready'), { host: name }]),
    ),
    gauge(
      'node_info',
      'The role and the versions of a node.',
      nodes.map(({ name, role, version, api_server: server }) => [
        1,
        { host: name, role, kubelet_version: version ?? '', api_server_version: server?.version ?? '' },
      ]),
    ),
  ];
}

function apiGauges({ apiServers, margin, nodes }: DiagnosedStatus): readonly Gauge[] {
  return [
    gauge(
      'api_server_ready',
      'Whether the API server answers 200 to /readyz.',
      apiServers.map(({ name, ready }) => [ready, { host: name }]),
    ),
    gauge('api_margin', 'The live API servers of the weakest node. A node that does not answer has none.', [
      [margin.weakest?.keeps.length ?? 0],
    ]),
    gauge(
      'balancer_backend_up',
      'Whether the balancer of a host reports an API server as up.',
      nodes.flatMap(({ node, backends }) =>
        backends.flatMap(({ server, up }): Sample[] => (up === undefined ? [] : [[up, { host: node, server }]])),
      ),
    ),
  ];
}

function etcdGauges({ etcd }: DiagnosedStatus): readonly Gauge[] {
  const known = etcd.kind === 'members' ? [etcd] : [];
  return [
    gauge('etcd_has_quorum', 'Whether etcd answers, and a majority of its voting members is healthy.', [
      [known.some(({ healthy, quorum }) => healthy >= quorum)],
    ]),
    gauge(
      'etcd_tolerated_failures',
      'The members of etcd that can fail before it loses its quorum.',
      known.map(({ spare }) => [spare]),
    ),
    gauge(
      'etcd_member_healthy',
      'Whether a member of etcd is healthy.',
      known.flatMap(({ members }) => members.map(({ name, id, healthy }): Sample => [healthy, { member: name || id }])),
    ),
  ];
}

/** A missing backup is infinitely old, so that an alert on the age also fires without one. */
function upkeepGauges({ overview, backups }: DiagnosedStatus, now: number): readonly Gauge[] {
  const local = overview?.local_backup ?? null;
  const localAge = local === null ? Infinity : Math.floor((now - timeInName(basename(local))) / 1000);
  return [
    gauge(
      'certificate_expiry_seconds',
      'The time until a certificate of a control plane expires, rounded down to whole days.',
      (overview?.certificates ?? []).map(({ host, name, days }) => [days * 86_400, { host, name }]),
    ),
    gauge('backup_age_seconds', 'The age of the last good backup in one place; +Inf without one.', [
      [localAge, { source: 'controller' }],
      ...[...backups].map(([host, last]): Sample => [last?.age_seconds ?? Infinity, { source: 'schedule', host }]),
    ]),
  ];
}

/** Formats a status as metrics. `redact` gets each label before it is escaped. */
export function prometheusText(status: DiagnosedStatus, now: number, redact: (text: string) => string): string {
  const cluster = status.overview?.name ?? '';
  const labelText = ([name, value]: readonly [string, string]): string => {
    // The way through bytes replaces half a surrogate pair, which is no UTF-8.
    const shown = Buffer.from(printableLine(redact(value)).slice(0, 253)).toString();
    return `${name}="${shown.replaceAll(/[\\"]/g, '\\$&')}"`;
  };
  const linesOf = ({ name, help, samples }: Gauge): readonly string[] => {
    // Hosts choose some labels, and a repeated series is an error for node_exporter.
    const series = new Map(
      samples.map(([value, labels]) => [
        Object.entries({ cluster, ...labels })
          .map(labelText)
          .join(','),
        value,
      ]),
    );
    const lines = [...series].map(
      ([labels, value]) => `hlb_${name}{${labels}} ${value === Infinity ? '+Inf' : Number(value)}`,
    );
    return lines.length === 0 ? [] : [`# HELP hlb_${name} ${help}`, `# TYPE hlb_${name} gauge`, ...lines.toSorted()];
  };
  const gauges = [clusterGauges, hostGauges, apiGauges, etcdGauges, upkeepGauges].flatMap((of) => of(status, now));
  return `${gauges.flatMap(linesOf).join('\n')}\n`;
}
