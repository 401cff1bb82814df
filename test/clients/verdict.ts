import { ClientKind, type ClientReport, type ClientTotal } from './report.ts';

/** The reports of the clients on these nodes, which ran for so many seconds. */
export interface Measurement {
  readonly hosts: readonly string[];
  readonly seconds: number;
  readonly reports: readonly ClientReport[];
}

type Losses = Pick<ClientTotal, 'refused' | 'cut' | 'failed' | 'missed'>;

/** Returns the number of requests and acknowledged writes that these clients have lost. */
export const lostBy = (clients: readonly Losses[]): number =>
  clients.reduce((sum, one) => sum + one.refused + one.cut + one.failed + one.missed, 0);

export const sentBy = (clients: readonly Pick<ClientTotal, 'requests'>[]): number =>
  clients.reduce((sum, one) => sum + one.requests, 0);

/**
 * Lists the clients that did not run, or sent too few requests to notice an outage: fewer than `least`, or fewer than half of
 * their rate. etcd's robustness tests have such a minimum too: https://github.com/etcd-io/etcd/tree/main/tests/robustness
 */
export function missingTraffic({ hosts, seconds, reports }: Measurement, least = 5): readonly string[] {
  if (hosts.length === 0) return ['Expected clients on at least one node, found none'];
  return ClientKind.options.flatMap((kind) => {
    // One request of the watch lasts 30 s, and a write waits for the one before it.
    const wanted = kind === 'watch' ? 1 : Math.max(least, Math.floor(kind === 'write' ? seconds / 2 : seconds));
    return (kind === 'watch' || kind === 'write' ? hosts.slice(-1) : hosts).flatMap((host) => {
      const sent = sentBy(reports.filter((one) => one.kind === kind && one.host === host));
      return sent < wanted
        ? `Expected at least ${wanted} requests of the client ${kind} on ${host}, found ${sent}`
        : [];
    });
  });
}

/**
 * Lists the clients whose requests were answered, but too often with the status 429 or late. A few are normal: an API server
 * that starts or shuts down returns 429, and the hosts of a lab share two cores.
 */
export function degradedService({ reports }: Measurement): readonly string[] {
  return reports.flatMap(({ kind, host, requests, throttled, slow }) =>
    [
      { what: 'throttled', found: throttled, most: Math.max(3, Math.floor(requests / 100)) },
      { what: 'slow', found: slow, most: Math.max(3, Math.floor(requests / 3)) },
    ]
      .filter(({ found, most }) => found > most)
      .map(
        ({ what, found, most }) =>
          `Expected at most ${most} ${what} requests of the client ${kind} on ${host}, found ${found} of ${requests}`,
      ),
  );
}
