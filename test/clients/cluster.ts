import { setTimeout as sleep } from 'node:timers/promises';
import { leaderOf, runningLeader } from '../../src/lab/host.ts';
import type { LabIo, LabName } from '../../src/lab/options.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { problem } from '../../src/lab/problem.ts';
import { identify, isAlive } from '../../src/lab/processes.ts';
import { type Child, endedEarly, startProgram } from './child.ts';
import { patienceMs } from './clock.ts';
import { GroupLine, type GroupSpec } from './group.ts';
import { type ClientReport, type ClientTotal, totalsByKind } from './report.ts';
import { timed } from './tally.ts';
import type { Measurement } from './verdict.ts';
import { accessTo, namespace, probeOf } from './workload.ts';

export interface ClusterClientOptions {
  /** The nodes on which clients run. The last one also has the clients `write` and `watch`. */
  readonly hosts: readonly string[];
  /** The address and port at which the nodes reach the API. Default: the balancer of each node, 127.0.0.1:16443. */
  readonly endpoint?: string;
  /** The clients go on after the work until they have run for this long. Default: 6. */
  readonly leastSeconds?: number;
}

interface ClusterClients {
  /** Waits for the open requests and returns a report for each client. A second call returns the same reports. */
  readonly stop: () => Promise<readonly ClientReport[]>;
}

const pace = { everyMs: 500, slowMs: 1000, limitMs: patienceMs };
const firstAnswerSeconds = 90;

/** Runs the lab's clients during the work. Needs `deployWorkload` first. Throws if the work does. */
export async function measure(
  lab: Pick<LabName, 'name'>,
  options: ClusterClientOptions,
  io: LabIo,
  work: () => Promise<unknown>,
): Promise<Measurement> {
  const { hosts, leastSeconds = 6 } = options;
  const clients = await startClusterClients(lab, options, io);
  const began = Date.now();
  try {
    await work();
    await sleep(Math.max(0, began + leastSeconds * 1000 - Date.now()));
    return { hosts, seconds: (Date.now() - began) / 1000, reports: await clients.stop() };
  } finally {
    await clients.stop();
  }
}

/**
 * Starts two processes for each host, one in its own network and one in that of its probe pod. Resolves once every client
 * has had its first answer.
 */
async function startClusterClients(
  lab: Pick<LabName, 'name'>,
  { hosts, endpoint = '127.0.0.1:16443' }: ClusterClientOptions,
  io: LabIo,
): Promise<ClusterClients> {
  for (const host of hosts) runningLeader(lab, host, io);
  const { ca, token, apiService, webService } = await accessTo(lab, io);
  const common = { ...pace, ca, token, namespace };
  const groups = hosts.flatMap((host) => {
    const leader = (): number | undefined => leaderOf(labFiles(labPlaces(io.env), lab.name), host);
    const probe = (): number | undefined => {
      const pid = leader();
      return pid === undefined ? undefined : probeOf(pid);
    };
    const writes = host === hosts.at(-1);
    return [
      keepGroup(
        { host, name: `the host "${host}"`, owner: leader },
        { ...common, via: 'balancer', apiOrigin: `https://${endpoint}`, writes },
      ),
      keepGroup(
        { host, name: `the probe pod on "${host}"`, owner: probe },
        { ...common, via: 'service', apiOrigin: apiService, workloadOrigin: webService, writes: false },
      ),
    ];
  });
  const stop = async (): Promise<readonly ClientReport[]> =>
    (await Promise.all(groups.map((one) => one.stop()))).flat();

  const due = Date.now() + firstAnswerSeconds * 1000;
  const waiting = (): KeptGroup[] => groups.filter((one) => !one.answered());
  while (waiting().length > 0 && Date.now() < due && !groups.some((one) => one.broken())) await sleep(100);
  const silent = waiting().map((one) => one.name);
  if (silent.length === 0) return { stop };
  const seen = (await stop())
    .filter((one) => one.requests === 0)
    .map((one) => `${one.kind} on ${one.host}: ${one.examples.join(', ')}`);
  throw problem(
    'lab/command-failed',
    `Expected an answer for every client within ${firstAnswerSeconds} s, found none in ${[silent.join(', '), ...seen].join('; ')}`,
    `Check the pods with "kubectl get pods --namespace ${namespace} --output wide"`,
  );
}

/** The network of a host or a pod. */
interface Network {
  readonly host: string;
  readonly name: string;
  /** Returns a process in that network, if there is one now. */
  readonly owner: () => number | undefined;
}

interface KeptGroup extends ClusterClients {
  readonly name: string;
  readonly answered: () => boolean;
  readonly broken: () => boolean;
}

/**
 * Runs a group of clients in a network. When the network's owner ends, as a container does when an upgraded kubelet
 * creates it again, the group ends too and starts again beside the next owner. Its examples tell of the gap.
 */
function keepGroup({ host, name, owner }: Network, spec: Omit<GroupSpec, 'owner' | 'warmUp'>): KeptGroup {
  const totals: ClientTotal[] = [];
  const gaps: string[] = [];
  const stopping = new AbortController();
  let answered = false;
  let failure: { readonly error: unknown } | undefined;
  let child: Child | undefined;

  async function keep(): Promise<void> {
    while (!stopping.signal.aborted) {
      const pid = owner();
      const id = pid === undefined ? undefined : identify(pid);
      if (id === undefined) {
        await sleep(1000);
        continue;
      }
      const before = totals.length;
      child = startProgram('cluster-program', id.pid, [], (json) => {
        const line = GroupLine.parse(json);
        if (line.type === 'answered') {
          if (answered) gaps.push(timed(`went on: ${name} runs again`));
          answered = true;
        } else {
          totals.push(...line.totals);
          child?.kill();
        }
      });
      child.stdin.write(`${JSON.stringify({ ...spec, owner: id, warmUp: !answered } satisfies GroupSpec)}\n`);
      await child.closed;
      if (!isAlive(id)) gaps.push(timed(`paused: ${name} ended`));
      else if (!stopping.signal.aborted || totals.length === before) throw endedEarly(host);
    }
  }

  const kept = keep().catch((error: unknown) => (failure = { error }));
  return {
    name,
    answered: () => answered,
    broken: () => failure !== undefined,
    stop: async () => {
      stopping.abort();
      child?.stdin.end();
      await kept;
      if (failure !== undefined) throw failure.error;
      return totalsByKind(totals).map((one) => ({ ...one, host, examples: [...one.examples, ...gaps] }));
    },
  };
}
