import { expect } from 'vitest';
import { ClientKind, type ClientReport, type ClientTotal, mostExamples, totalsByKind } from '../clients/report.ts';
import { degradedService, lostBy, type Measurement, missingTraffic } from '../clients/verdict.ts';
import type { Figures } from '../runner/record.ts';

/** Losses that an operation cannot avoid, and that docs/guide/safety.md announces. */
export interface Tolerance {
  readonly counter: 'cut' | 'failed';
  /** The clients that may have them. Default: all. */
  readonly kinds?: readonly ClientKind[];
  /** What every such loss must report. */
  readonly error?: RegExp;
  /** The limit for all clients together. */
  readonly most: number;
}

/**
 * etcd fails the requests that are open when its leader changes: https://github.com/kubernetes/kubernetes/issues/112152
 * A rollout moves the leadership at most twice, and each move is so short that it meets a request or two.
 */
export const leaderElection: Tolerance = {
  counter: 'failed',
  error: /status 500 \(.*(leader changed|raft proposal dropped|etcdserver: request timed out)/,
  most: 4,
};

/** A replaced haproxy ends its lasting connections, as does its stand-in: twice for each of two nodes, and for the watch. */
export const replacedBalancers: Tolerance = { counter: 'cut', kinds: ['balancer-http2', 'watch'], most: 6 };

function tolerated(report: ClientReport, tolerance: Tolerance | undefined): number {
  if (tolerance === undefined || tolerance.kinds?.includes(report.kind) === false) return 0;
  const { counter, error = /./ } = tolerance;
  const errors = report.examples.filter((one) => one.includes(` ${counter}: `));
  // A full list of examples may have dropped another error.
  const isExplained =
    report.examples.length < mostExamples && errors.length > 0 && errors.every((one) => error.test(one));
  return isExplained ? report[counter] : 0;
}

const described = (report: ClientReport): string =>
  `${report.kind} on ${report.host} lost ${lostBy([report])}: ${report.examples.join('; ')}`;

/** Expects that every client has sent its requests, and that they were answered correctly and promptly. */
export function expectNoLoss(measurement: Measurement, tolerance?: Tolerance): void {
  const { reports } = measurement;
  const losses = reports.filter((one) => lostBy([one]) > tolerated(one, tolerance)).map(described);
  expect([...missingTraffic(measurement), ...losses, ...degradedService(measurement)]).toEqual([]);
  expect(lostBy(reports), 'the tolerated losses').toBeLessThanOrEqual(tolerance?.most ?? 0);
}

/**
 * Returns the nodes that run the clients: the first and the last. On two slow cores, the clients of four nodes leave hlb so
 * little that a playbook takes three times as long.
 */
export const withClients = (nodes: readonly string[]): readonly string[] =>
  nodes.filter((node) => node === nodes[0] || node === nodes.at(-1));

/** What an operation that stops the API must not lose. */
export type Survivor = 'acknowledged writes' | 'the workload';

/** Expects that every client of the API has noticed an outage. This is also the control for all other stories. */
export function expectOutage({ reports }: Measurement, survivor: Survivor): void {
  const totals = totalsByKind(reports);
  const unaware = ClientKind.options.filter(
    (kind) => kind !== 'workload' && lostBy(totals.filter((one) => one.kind === kind)) === 0,
  );
  expect(unaware, 'the clients that have not noticed the outage').toEqual([]);
  const kept =
    survivor === 'the workload' ? { kind: 'workload', refused: 0, cut: 0, failed: 0 } : { kind: 'write', missed: 0 };
  expect(
    totals.filter(({ requests }) => requests > 0),
    survivor,
  ).toContainEqual(expect.objectContaining(kept));
}

export const figuresOf = (reports: readonly ClientReport[]): Figures[] =>
  totalsByKind(reports).map(({ examples: _examples, ...figures }) => figures);

/** Returns the table of a measurement, and the examples of what went wrong. */
export const linesOf = ({ reports }: Measurement): readonly string[] => [
  ...reportTable(reports),
  ...reports.flatMap(({ kind, host, examples }) => examples.map((one) => `${kind} on ${host}: ${one}`)),
];

/** Returns the lines of a table for a terminal, with a row for each kind. */
export function reportTable(reports: readonly ClientTotal[]): readonly string[] {
  const counts = ['requests', 'refused', 'cut', 'failed', 'throttled', 'missed', 'slow'] as const;
  const head = [...counts, 'slowest'];
  const line = (first: string, cells: readonly string[]): string =>
    [first.padEnd(14), ...cells.map((cell, at) => cell.padStart(Math.max(head[at]?.length ?? 0, 4)))].join('  ');
  return [
    line('client', head),
    ...totalsByKind(reports).map((one) =>
      line(one.kind, [...counts.map((count) => String(one[count])), `${(one.slowestMs / 1000).toFixed(1)} s`]),
    ),
  ];
}
