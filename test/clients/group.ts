import { createSecureContext } from 'node:tls';
import { z } from 'zod';
import { isAlive } from '../../src/lab/processes.ts';
import { awakeClock } from './clock.ts';
import { type ClientKind, ClientTotal } from './report.ts';
import { lastingConnection, type Outcome, overNewConnection, type Target } from './requests.ts';
import { type Tally, tally } from './tally.ts';
import { startWrites } from './writes.ts';

/** The clients that share one network, and so one process. */
export const GroupSpec = z.strictObject({
  /** The way to the API, which also names its two clients. */
  via: z.enum(['balancer', 'service']),
  apiOrigin: z.string(),
  ca: z.string(),
  token: z.string(),
  namespace: z.string(),
  /** Whether the group has the clients `write` and `watch`. */
  writes: z.boolean(),
  /** With an origin, the group has the client `workload`. */
  workloadOrigin: z.string().optional(),
  /** The process in whose network the clients run. */
  owner: z.strictObject({ pid: z.int(), started: z.int() }),
  warmUp: z.boolean(),
  /** The time between two requests of a client. Writes are twice as far apart. */
  everyMs: z.int(),
  slowMs: z.int(),
  limitMs: z.int(),
});
export type GroupSpec = z.infer<typeof GroupSpec>;

/** What the process of a group prints. */
export const GroupLine = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('answered') }),
  z.strictObject({ type: z.literal('end'), totals: z.array(ClientTotal).readonly() }),
]);
export type GroupLine = z.infer<typeof GroupLine>;

export interface Group {
  /** Resolves once every client has had an answer. */
  readonly answered: Promise<unknown>;
  /** Waits for the open requests and returns what each client saw. */
  readonly stop: () => Promise<readonly ClientTotal[]>;
}

/** Starts the clients of a group in this process. */
export function startGroup(spec: GroupSpec): Group {
  const { via, everyMs, limitMs, slowMs, warmUp, workloadOrigin } = spec;
  const clock = awakeClock();
  const api = { secureContext: createSecureContext({ ca: spec.ca }), token: spec.token };
  const target: Target = { origin: spec.apiOrigin, api, clock, limitMs };
  const collection = `/api/v1/namespaces/${spec.namespace}/configmaps`;
  // Every namespace has this object. Unlike /readyz, reading it takes a login, a permission and etcd.
  const path = `${collection}/kube-root-ca.crt`;
  const tallies: Tally[] = [];
  const tallyOf = (kind: ClientKind): Tally => {
    const one = tally(kind, { slowMs, warmUp, now: clock.now, hasNetwork: () => isAlive(spec.owner) });
    tallies.push(one);
    return one;
  };

  const lasting = lastingConnection(target);
  const stops = [
    repeat(everyMs, tallyOf(via), () => overNewConnection(target, { path })),
    repeat(everyMs, tallyOf(`${via}-http2`), () => lasting.get(path)),
  ];
  if (workloadOrigin !== undefined) {
    const workload = { origin: workloadOrigin, clock, limitMs };
    stops.push(repeat(everyMs, tallyOf('workload'), () => overNewConnection(workload, { path: '/' })));
  }
  if (spec.writes)
    stops.push(
      startWrites({ target, collection, pauseMs: 2 * everyMs, watch: tallyOf('watch'), write: tallyOf('write') }),
    );

  return {
    answered: Promise.all(tallies.map((one) => one.answered)),
    stop: async () => {
      const stopped = Promise.all(stops.map((stop) => stop()));
      // Without a network, open requests would only wait for their time limit, and delay the clients of the next pod.
      if (isAlive(spec.owner)) await stopped;
      lasting.close();
      return tallies.map((one) => one.total());
    },
  };
}

/** Sends requests at a steady rate, whether or not earlier ones are answered. Their time limit bounds the open ones. */
function repeat(everyMs: number, counters: Tally, send: () => Promise<Outcome>): () => Promise<void> {
  const open = new Set<Promise<void>>();
  const timer = setInterval(() => {
    const request = send().then((outcome) => {
      counters.count(outcome);
      open.delete(request);
    });
    open.add(request);
  }, everyMs);
  return async () => {
    clearInterval(timer);
    await Promise.all(open);
  };
}
