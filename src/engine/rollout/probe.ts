import { type ApiService, apiService } from '../../cluster/balancer/api-service.ts';
import { ClusterModel } from '../../cluster/model/settings/model.ts';
import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import { waitAtMost } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import { addTo } from '../../core/lists-by-key.ts';
import type { Result } from '../../core/result.ts';
import { someOf } from '../../core/some-of.ts';
import {
  type ProbeAnswer,
  type ProbePath,
  type ProbeRequest,
  probeAnswer,
  probePaths,
  probeQuery,
} from '../../cluster/guards/availability/probe.ts';
import { factOf } from '../../host/facts.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import type { Cluster, Disruption } from '../../modules/contract/guard.ts';
import { hostShell } from '../connection/open-shell.ts';
import { sleepUnlessAborted } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { PathState } from '../probed.ts';
import { type Knowledge, observe } from '../task/observe.ts';
import { evenlySpaced } from './cluster-part.ts';
import { countRequests, figuresOf } from './count-requests.ts';
import { type Judged, observeSoon, stateOf, variablesOf } from './guards.ts';

/** Sends requests to the API from a sample of nodes during a rollout, on the paths that their clients use. */
export interface Probe {
  /** Begins to ask for a batch. Nodes are asked once before it, to find the paths that fail already. */
  readonly before: (
    names: readonly string[],
    work: ReadonlyMap<string, Disruption>,
    isDowntime: boolean,
  ) => Promise<void>;
  /** Checks all paths after a batch. With `isFinal`, a refusal ends the rollout. */
  readonly after: (isFinal: boolean) => Promise<Judged>;
  /** Waits for the last requests, and reports the figures. */
  readonly end: () => Promise<void>;
}

/** The nodes that ask during the whole rollout, and those of each batch that ask too. */
const sampled = { controlPlanes: 3, workers: 3, ofBatch: 2 };
/** The requests in a row that a check sends. One dead server of three fails few requests, so a suspect path needs more. */
const checkRequests = { usual: 3, suspect: 20 };
const mostRequestsPerTrip = 5;
const reportAgainMs = 10_000;
/** Longer than a round trip whose last two requests get no answer. */
const lastTripMs = 20_000;

const guard = 'api_probe';
const help = 'The guards passed, but clients on these nodes have no API. "hlb plan" lists what is broken';

/** Returns undefined in check mode, and for a rollout that has no host of a cluster. */
export async function createProbe(
  cluster: Cluster,
  hosts: readonly HostState[],
  batch: BatchContext,
): Promise<Probe | undefined> {
  if (batch.play.run.options.check) return undefined;
  const { controlPlane, workers, balancers, retiring } = clusterGroups;
  const within = (group: string): readonly string[] =>
    cluster.hosts.filter(({ groups }) => groups.includes(group)).map(({ name }) => name);
  const members = new Set([controlPlane, workers, balancers].flatMap(within));
  const member = hosts.find(({ name }) => members.has(name));
  if (member === undefined) return undefined;
  const model = ClusterModel.safeParse(
    (await variablesOf(member.name, ['hlb_cluster'], batch)).get('hlb_cluster'),
  ).data;
  if (model === undefined) return undefined;
  const left = new Set([...within(retiring), ...model.skipped_hosts]);
  const staying = (group: string): readonly string[] => within(group).filter((name) => !left.has(name));
  const nodes = { controlPlanes: new Set(staying(controlPlane)), workers: new Set(staying(workers)) };
  return probeOf(nodes, apiService(model), batch);
}

type Nodes = Readonly<Record<'controlPlanes' | 'workers', ReadonlySet<string>>>;

function probeOf({ controlPlanes, workers }: Nodes, service: ApiService | undefined, batch: BatchContext): Probe {
  const { probed, silent, options } = batch.play.run;
  const { clock, emit } = options;
  const [stopping, aborting] = [new AbortController(), new AbortController()];
  const over = AbortSignal.any([options.signal, stopping.signal]);
  const signal = AbortSignal.any([options.signal, aborting.signal]);
  const began = clock.monotonic();
  const steady = [
    ...evenlySpaced([...controlPlanes], sampled.controlPlanes),
    ...evenlySpaced([...workers], sampled.workers),
  ];
  const loops = new Map<string, Promise<void>>();
  let watched: readonly string[] = [];
  let batchNodes: ReadonlySet<string> = new Set();
  /** Nodes that the batch disrupts as a whole, as by a reboot. They have no clients until they are back. */
  let away: ReadonlySet<string> = new Set();
  let isDowntime = false;
  let reported = { at: began, requests: probed.counts.requests, withoutApi: probed.withoutApi.size };

  const report = (): void => {
    if (probed.counts.requests === reported.requests) return;
    reported = { at: clock.monotonic(), requests: probed.counts.requests, withoutApi: probed.withoutApi.size };
    emit({ type: 'api-requests', at: clock.now(), playId: batch.play.playId, ...figuresOf(probed) });
  };
  const count = (node: string, requests: readonly ProbeRequest[], downtime = isDowntime): void => {
    countRequests(probed, node, requests, downtime);
    if (probed.withoutApi.size > reported.withoutApi || clock.monotonic() - reported.at >= reportAgainMs) report();
  };
  const pathsOf = (node: string): ReadonlyMap<ProbePath, PathState> => probed.nodes.get(node) ?? new Map();
  const allPaths = probePaths.filter((path) => path !== 'service' || service !== undefined);
  const queryOf = (paths: readonly ProbePath[], requests: number, pauseSeconds: 0 | 1): CommandQuery =>
    probeQuery({ paths, service: service?.url ?? '', requests, pauseSeconds });
  const askNow = async (node: string, paths: readonly ProbePath[], requests: number) => {
    const query = queryOf(paths, requests, 0);
    return answerTo(query, await observeSoon(node, [query], clusterEnvironment, batch));
  };

  /** Notes the paths that a node has, from its first requests. */
  const learn = (node: string, requests: readonly ProbeRequest[], isBeforeChange: boolean): void => {
    const paths = new Map<ProbePath, PathState>();
    for (const path of allPaths) {
      const own = requests.filter((one) => one.path === path);
      const fails = own.filter(hasFailed).length > 1;
      if (own.length === 0 || (fails && path === 'service' && service?.isCertain === false)) continue;
      paths.set(path, { failedBefore: fails && isBeforeChange, isSuspect: false, failuresInARow: 0 });
    }
    probed.nodes.set(node, paths);
  };

  const warnOnce = (
    problems: ReadonlyMap<string, readonly string[]>,
    text: (nodes: string, problem: string) => string,
  ) => {
    for (const [problem, nodes] of problems) {
      if (probed.warned.has(problem)) continue;
      probed.warned.add(problem);
      emit({ type: 'warning', at: clock.now(), message: text(someOf(nodes), problem) });
    }
  };

  /** Asks the nodes that have never answered, and warns of what fails there. */
  const meet = async (): Promise<void> => {
    const unknown = watched.filter((node) => !probed.nodes.has(node));
    const answers = await Promise.all(unknown.map((node) => askNow(node, allPaths, checkRequests.usual)));
    const [failing, unable] = [new Map<string, string[]>(), new Map<string, string[]>()];
    for (const [at, node] of unknown.entries()) {
      const answer = answers[at];
      if (answer === undefined) continue;
      learn(node, answer.requests, true);
      count(node, answer.requests);
      if (answer.obstacle !== undefined) addTo(unable, answer.obstacle, node);
      for (const one of lastFailures(answer.requests))
        if (pathsOf(node).get(one.path)?.failedBefore === true) addTo(failing, failureText(one), node);
    }
    warnOnce(unable, (nodes, why) => `hlb cannot measure API requests from ${nodes}: ${why}`);
    warnOnce(
      failing,
      (nodes, where) =>
        `API requests from ${nodes} to ${where} fail already before the first change there. That does not stop the rollout`,
    );
  };

  const isAsked = (node: string): boolean => watched.includes(node) && !away.has(node) && pathsOf(node).size > 0;

  /** Asks in a shell of its own, so that the tasks and the guards on the node do not wait for it. */
  const follow = async (node: string): Promise<void> => {
    const shell = { ...hostShell(stateOf(node, batch), batch, 'probe'), signal };
    while ((await sleepUnlessAborted(clock, 1000, over)) && isAsked(node)) {
      if (silent.has(node)) continue;
      // The end of the rollout waits for the last round trip, so those of a short rollout are short.
      const requests = Math.min(mostRequestsPerTrip, 2 + Math.floor((clock.monotonic() - began) / 10_000));
      const query = queryOf([...pathsOf(node).keys()], requests, 1);
      const wasDowntime = isDowntime;
      const answer = answerTo(query, await observe([query], shell, { environment: clusterEnvironment }));
      if (answer !== undefined && !away.has(node) && !signal.aborted)
        count(node, answer.requests, wasDowntime || isDowntime);
    }
    loops.delete(node);
  };

  /** Returns the last failure of each path of a node that worked before and fails now. */
  const check = async (node: string, isFinal: boolean): Promise<readonly ProbeRequest[]> => {
    const known = pathsOf(node);
    // A node that had no path may have joined in this batch.
    const isNew = known.size === 0 && batchNodes.has(node) && probed.nodes.has(node);
    // A path that still fails as it did before would only make every batch wait for its time limit.
    const due = [...known].filter(([, one]) => batchNodes.has(node) || !one.failedBefore || one.failuresInARow === 0);
    const paths = isNew ? allPaths : due.map(([path]) => path);
    if (paths.length === 0) return [];
    const isSuspect = due.some(([, one]) => one.isSuspect);
    const answer = await askNow(node, paths, isSuspect ? checkRequests.suspect : checkRequests.usual);
    if (answer === undefined) return [];
    if (isNew) learn(node, answer.requests, false);
    const failures = lastFailures(answer.requests);
    const persisting = failures.filter(({ path }) => pathsOf(node).get(path)?.failedBefore === false);
    // A node that is still starting has no clients yet.
    if (!away.has(node) || persisting.length === 0 || isFinal) count(node, answer.requests);
    for (const [path, state] of pathsOf(node)) {
      if (!paths.includes(path) || failures.some((one) => one.path === path)) continue;
      state.isSuspect = false;
      state.failedBefore = false;
    }
    if (isFinal && persisting.length > 0) probed.withoutApi.add(node);
    return persisting;
  };

  const startLoops = (): void => {
    for (const node of watched) if (isAsked(node) && !loops.has(node)) loops.set(node, follow(node));
  };

  return {
    before: async (names, work, downtime) => {
      const nodes = names.filter((name) => controlPlanes.has(name) || workers.has(name));
      watched = [...new Set([...steady, ...evenlySpaced(nodes, sampled.ofBatch)])];
      await meet();
      batchNodes = new Set([...names, ...work.keys()]);
      away = new Set(watched.filter((node) => work.get(node)?.disrupts.has('node') === true));
      isDowntime = downtime;
      startLoops();
    },
    after: async (isFinal) => {
      // What still fails when the time is over is no part of the downtime that was accepted.
      if (isFinal) isDowntime = false;
      const found = await Promise.all(watched.map((node) => check(node, isFinal)));
      const failing = watched.flatMap((node, at) => (found[at] ?? []).map((one) => `${node} to ${failureText(one)}`));
      if (failing.length > 0) {
        const message = `API requests fail from ${someOf(failing, '; from ')}`;
        return { guard, verdict: 'refuse', message, help, numbers: { failing: failing.length } };
      }
      away = new Set();
      isDowntime = false;
      startLoops();
      return { guard, verdict: 'pass', message: 'API requests succeed again', numbers: { failing: 0 } };
    },
    end: async () => {
      stopping.abort();
      await waitAtMost(clock, lastTripMs, Promise.all(loops.values()));
      aborting.abort();
      report();
    },
  };
}

/** Returns undefined if the node could not be asked. The guards decide what that means. */
function answerTo(query: CommandQuery, answered: Result<Knowledge, Failure>): ProbeAnswer | undefined {
  const fact = answered.ok ? factOf(answered.value.facts, query) : undefined;
  return fact === undefined ? undefined : probeAnswer(fact.stdout);
}

const hasFailed = ({ outcome }: ProbeRequest): boolean => outcome === 'failed';
const failureText = ({ server, reason }: ProbeRequest): string => `${server} (${reason})`;

function lastFailures(requests: readonly ProbeRequest[]): readonly ProbeRequest[] {
  return probePaths.flatMap((path) => requests.findLast((one) => one.path === path && hasFailed(one)) ?? []);
}
