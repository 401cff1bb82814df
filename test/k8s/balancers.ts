import { setTimeout as sleep } from 'node:timers/promises';
import { leaderOf } from '../../src/lab/host.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { askHaproxy } from '../rig/haproxy-socket.ts';

// A witness of a rollout that shares no code with hlb's guards. The clients alone cannot show that an API server was drained:
// one that shuts down gracefully fails its health checks in time, and loses no request either.

/** What the running haproxy of a node has answered to `show servers state`. */
export interface Sample {
  readonly host: string;
  readonly answer: string;
}

/** Queries the balancers of these nodes twice a second while the work lasts. */
export async function sampleBalancers(
  lab: string,
  hosts: readonly string[],
  work: () => Promise<unknown>,
): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  const end = new AbortController();
  const sampling = hosts.map(async (host) => {
    const socket = `/proc/${leaderOf(labFiles(labPlaces(process.env), lab), host)}/root/run/haproxy-apiserver-lb/admin.sock`;
    while (!end.signal.aborted) {
      // A balancer that is being replaced has no socket. The clients notice if it has no listener either.
      samples.push({ host, answer: await askHaproxy(socket, 'show servers state').catch(() => '') });
      await sleep(500);
    }
  });
  await work().finally(() => end.abort());
  await Promise.all(sampling);
  return samples;
}

/** The columns are those of https://docs.haproxy.org/3.2/management.html#9.3-show%20servers%20state */
function serversOf({ answer }: Sample) {
  const rows = answer.split('\n').map((line) => line.split(' '));
  return rows
    .filter((cells) => cells[1] === 'apiservers')
    .map((cells) => ({
      name: cells[3] ?? '',
      isUp: cells[5] === '2',
      isDrained: cells[6] !== '0',
      // The last check was refused (L4CON), or found the server shutting down (L7RSP).
      hasStopped: ['8', '13'].includes(cells[10] ?? ''),
    }));
}

/** Lists where the samples contradict the promise, or do not show that the API servers of `stopped` were drained and stopped. */
export function brokenPromises(samples: readonly Sample[], stopped: readonly string[]): readonly string[] {
  return [...new Set(samples.map(({ host }) => host))].flatMap((host) => {
    const moments = samples
      .filter((one) => one.host === host)
      .map(serversOf)
      .filter((servers) => servers.length > 0);
    if (moments.length === 0) return `The balancer of ${host} never answered`;
    const found = new Set<string>();
    const [inService, drainedAndStopped] = [new Set<string>(), new Set<string>()];
    for (const servers of moments) {
      if (!servers.some(({ isUp, isDrained }) => isUp && !isDrained)) found.add(`${host} had no live API server`);
      for (const { name, isUp, isDrained, hasStopped } of servers) {
        if (isDrained) inService.delete(name);
        if (isDrained && hasStopped) drainedAndStopped.add(name);
        if (hasStopped && inService.has(name))
          found.add(`The API server of ${name} stopped before ${host} had drained it`);
        if (isUp && !isDrained && !hasStopped) inService.add(name);
      }
    }
    const unseen = stopped.filter((name) => !drainedAndStopped.has(name));
    return [...found, ...unseen.map((name) => `${host} never saw the API server of ${name} drained and stopped`)];
  });
}
