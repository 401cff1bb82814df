import { ClientKind } from '../../test/clients/report.ts';
import { degradedService, lostBy, type Measurement, missingTraffic, sentBy } from '../../test/clients/verdict.ts';

/** The backends that the running haproxy of each node lists, such as "cp1 cp2", by node. */
export type Backends = ReadonlyMap<string, string>;

/** One change of every balancer, and what the clients saw meanwhile. */
export interface Half extends Measurement {
  readonly before: Backends;
  readonly after: Backends;
  /** The backends that every node must have afterwards. */
  readonly wanted: string;
}

export interface Comparison {
  readonly usual: Half;
  readonly hlb: Half;
}

const leastRequests = 50;

/** Lists the reasons why a half shows nothing: a balancer that did not change, or a client that hardly ran. */
export function missingWork(half: Half): readonly string[] {
  const { hosts, before, after, wanted } = half;
  const unchanged = hosts
    .filter((host) => before.get(host) === wanted || after.get(host) !== wanted)
    .map(
      (host) =>
        `Expected the backends of ${host} to change to "${wanted}", found "${before.get(host)}" before and "${after.get(host)}" after`,
    );
  return [...unchanged, ...missingTraffic(half, leastRequests)];
}

/** Lists the reasons why two complete halves do not show the difference. The usual way is the control. */
export function missingDifference({ usual, hlb }: Comparison): readonly string[] {
  const control = 'Expected the usual way to lose requests, found none lost, so the clients cannot show an outage';
  const losses = hlb.reports
    .filter((one) => lostBy([one]) > 0)
    .map(
      (one) =>
        `Expected hlb to lose no request, found ${lostBy([one])} lost by the client ${one.kind} on ${one.host}: ${one.examples.join('; ')}`,
    );
  return [...(lostBy(usual.reports) === 0 ? [control] : []), ...losses, ...degradedService(hlb)];
}

const row = (...cells: readonly string[]): string =>
  cells
    .map((cell) => cell.padEnd(18))
    .join('')
    .trimEnd();

export const backendsTable = ({ hosts, before, after }: Half): readonly string[] => [
  row('node', 'backends before', 'backends after'),
  ...hosts.map((host) => row(host, before.get(host) ?? '', after.get(host) ?? '')),
];

/** Returns the lost requests of both ways, first by client and then in total. */
export function lossesTable({ usual, hlb }: Comparison): readonly string[] {
  const lost = ({ reports }: Half, kind: ClientKind): string => {
    const clients = reports.filter((one) => one.kind === kind);
    return `${lostBy(clients)} of ${sentBy(clients)}`;
  };
  const total = (way: string, { reports }: Half): string => row(way, String(sentBy(reports)), String(lostBy(reports)));
  return [
    row('lost by client', 'the usual way', 'hlb'),
    ...ClientKind.options.map((kind) => row(kind, lost(usual, kind), lost(hlb, kind))),
    '',
    row('', 'requests', 'lost'),
    total('the usual way', usual),
    total('hlb', hlb),
  ];
}
