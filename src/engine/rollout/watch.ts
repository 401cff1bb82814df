import { once } from 'node:events';
import { someOf } from '../../core/some-of.ts';
import type { Disruption, Snapshot } from '../../modules/contract/guard.ts';
import { sleepUnlessAborted } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';
import { type HostState, isActive } from '../host-state.ts';
import type { Rollout } from './find-rollouts.ts';
import type { Guarding, Judged } from './guards.ts';
import { halt } from './halt.ts';
import { batchLimitNote, type LargestBatch, largestAllowedBatch, refusing } from './largest-allowed-batch.ts';
import {
  disruptionBy,
  lingeringDisruption,
  loadsLists,
  mayLoadLists,
  namesListModule,
  type Prediction,
  predictBatches,
  predictDisruption,
  predictedLists,
  withHosts,
} from './predict-disruption.ts';
import type { Probe } from './probe.ts';
import { createBackendsReporter } from './report-backends.ts';

/** Milliseconds between two snapshots while waiting for guards to pass. */
const observeAgainMs = 1000;
/** Milliseconds after which a snapshot is taken again for the next verdict. */
const recentMs = 1000;
/** Milliseconds between two snapshots during a pause, and for which a fault must last to stop the rollout then. */
const inPause = { observeAgainMs: 2000, toleranceMs: 10_000 };

interface Allowed {
  /** The number of hosts that may run now, counted from the start of the requested batch. */
  readonly size: number;
  /** Why the batch is smaller than requested. */
  readonly note?: string;
}

/**
 * The guard checks of a rollout. Every verdict is emitted; a refusal ends the run. The guards see all hosts before the first
 * batch and after the last one, and otherwise those that the batch can affect.
 */
export interface Watch {
  /**
   * Checks, before the first change, the server lists that the rollout will load on all hosts. Returns false if it must
   * not begin.
   */
  readonly begin: (batches: readonly (readonly HostState[])[]) => Promise<boolean>;
  /** Waits until the guards allow at least one host of a batch. Returns undefined if they refuse it. */
  readonly before: (wanted: readonly HostState[], isFirst: boolean) => Promise<Allowed | undefined>;
  /** Reports the live API servers of a sample of nodes while `work` runs on the `busy` hosts. */
  readonly during: (busy: readonly string[], work: () => Promise<void>) => Promise<void>;
  /** Waits until all guards pass after a batch, and then the probe. Returns false if they refuse the next one. */
  readonly after: (isLast: boolean) => Promise<boolean>;
  /**
   * Watches the cluster after the batch of the hosts `done`, until `over` is aborted. Returns false as soon as a guard
   * refuses, or something that worked after that batch has stopped working.
   */
  readonly hold: (done: readonly string[], over: AbortSignal) => Promise<boolean>;
  /** Returns the hosts of the last batch whose changes must not be undone, each with the reason. */
  readonly back: (names: readonly string[]) => Promise<ReadonlyMap<string, string>>;
}

export function createWatch(
  { rolling, entries, batchOf }: Rollout,
  hosts: readonly HostState[],
  batch: BatchContext,
  guarding: Guarding,
  probe: Probe | undefined,
): Watch {
  const { clock, emit, signal, check, timeoutFactor = 1 } = batch.play.run.options;
  if (rolling.guards.length === 0) {
    return {
      begin: async () => true,
      before: async (wanted) => ({ size: wanted.length }),
      during: (_, work) => work(),
      after: async () => true,
      hold: async (_, over) => {
        if (!over.aborted) await once(over, 'abort');
        return true;
      },
      back: async () => new Map(),
    };
  }
  const { playId } = batch.play;
  const awaited = new Map<string, string>();
  const report = (judged: readonly Judged[]): boolean => {
    awaited.clear();
    for (const { guard, verdict, message, help, downtime } of judged) {
      const text = help === undefined || verdict === 'pass' ? message : `${message}. ${help}`;
      emit({
        type: 'guard-verdict',
        at: clock.now(),
        playId,
        guard,
        verdict,
        message: text,
        ...(downtime && { downtime }),
      });
    }
    return judged.every(({ verdict }) => verdict === 'pass');
  };
  /** Reports refusals that may still become a pass; each reason once. */
  const reportWait = (judged: readonly Judged[]): void => {
    for (const { guard, message } of refusing(judged)) {
      if (awaited.get(guard) === message) continue;
      awaited.set(guard, message);
      emit({ type: 'guard-verdict', at: clock.now(), playId, guard, verdict: 'wait', message });
    }
  };
  const stop = (judged: readonly Judged[]): void => {
    // After an interrupt, hosts could not be observed, so the refusals are not real verdicts.
    if (signal.aborted) return;
    report(refusing(judged));
    halt('refused', hosts, batch);
  };
  /** Asks until all verdicts pass, and returns them. Ends the run if the patience of the guards is over before that. */
  const passing = async (
    ask: (isFinal: boolean) => Promise<readonly Judged[]>,
    patienceMs = guarding.patienceMs,
  ): Promise<readonly Judged[] | undefined> => {
    const until = clock.monotonic() + patienceMs;
    for (;;) {
      const isFinal = clock.monotonic() >= until;
      const judged = await ask(isFinal);
      if (refusing(judged).length === 0) return judged;
      if (isFinal || signal.aborted) {
        stop(judged);
        return undefined;
      }
      reportWait(judged);
      await sleepUnlessAborted(clock, observeAgainMs, signal);
    }
  };
  const backends = createBackendsReporter(batch);
  /** The latest snapshot of all hosts, and the time at which it was complete. */
  let whole: { readonly snapshot: Snapshot; readonly at: number } = {
    snapshot: new Map(),
    at: Number.NEGATIVE_INFINITY,
  };
  /** The guards as they see the current batch. */
  let near = guarding;
  let latest: Snapshot = new Map();
  const observe = async (): Promise<Snapshot> => {
    const snapshot = await near.observe();
    latest = snapshot;
    backends.seen(near.backends(snapshot));
    if (near === guarding) whole = { snapshot, at: clock.monotonic() };
    return snapshot;
  };
  /** Returns the snapshot of all hosts if it was just taken, and otherwise takes one of the hosts that the guards need. */
  const observeOnce = async (): Promise<Snapshot> =>
    clock.monotonic() - whole.at < recentMs ? whole.snapshot : observe();
  let before: Snapshot = new Map();
  let lingering: Prediction = new Map();
  /** What the first batch will disrupt, by its size, if `begin` has predicted that already. */
  let predicted: readonly (readonly [number, Prediction])[] = [];
  /**
   * Finds the largest batch that all guards allow. Predicts again for a smaller batch, since the hosts on which a task
   * acts may depend on the members of the batch.
   */
  const fit = async (
    wanted: readonly HostState[],
    seen: Map<number, Prediction>,
    isFirst: boolean,
  ): Promise<LargestBatch> => {
    let first: LargestBatch | undefined;
    for (let some = wanted; ; some = some.slice(0, first.size)) {
      const prediction = seen.get(some.length) ?? (await predictDisruption(entries, some, batchOf(some)));
      seen.set(some.length, prediction);
      const workOf = (part: readonly string[]): ReadonlyMap<string, Disruption> => {
        const all = new Map([
          ...lingering,
          ...part.map((name) => [name, [...(lingering.get(name) ?? []), ...(prediction.get(name) ?? [])]] as const),
        ]);
        return disruptionBy([...all.keys()], all);
      };
      const names = some.map((host) => host.name);
      near = isFirst ? guarding : guarding.around(withHosts(names, workOf(names)), whole.snapshot);
      const snapshot = await observeOnce();
      before = snapshot;
      const most = largestAllowedBatch(names, (part) => near.judge(snapshot, workOf(part), 'batch'));
      first = { ...most, refusals: first?.refusals ?? most.refusals };
      if (most.size === 0 || most.size === some.length) return first;
      if (batchOf(some) === batch) seen.set(most.size, prediction);
    }
  };
  return {
    begin: async (batches) => {
      // The hosts of later serial batches load their server lists in the same rollout.
      const later = batch.play.play.serial.length === 0 ? [] : othersOf(batch);
      const parts = mayLoadLists(entries, batch) ? [...batches, ...(later.length === 0 ? [] : [later])] : [];
      const ofFirst = await predictBatches(entries, parts.slice(0, 1), batchOf);
      // An include that loads no list on the first hosts is not worth a dry run on all others. Each batch is still judged.
      const goesOn = namesListModule(entries, batch) || ofFirst.some(loadsLists);
      const seen = [...ofFirst, ...(goesOn ? await predictBatches(entries, parts.slice(1), batchOf) : [])];
      predicted = seen.slice(0, 1).map((one) => [batches[0]?.length ?? 0, one]);
      const all: Prediction = new Map(seen.flatMap((one) => [...one]));
      const judged = guarding.judge(await observe(), predictedLists(all), 'rollout');
      if (refusing(judged).length === 0) return true;
      stop(judged);
      return false;
    },
    before: async (wanted, isFirst) => {
      const seen = new Map(isFirst ? predicted : []);
      // Servers that the previous batch disrupted may still be starting.
      const until = clock.monotonic() + (isFirst || check ? 0 : guarding.patienceMs);
      for (;;) {
        const most = await fit(wanted, seen, isFirst);
        if (most.size > 0) {
          report(most.judged);
          const { size, refusals } = most;
          const names = wanted.slice(0, size).map((host) => host.name);
          // The batch changes the hosts, however soon it ends.
          if (!check) whole = { ...whole, at: Number.NEGATIVE_INFINITY };
          const work = disruptionBy(names, seen.get(size) ?? new Map());
          await probe?.before(
            names,
            work,
            most.judged.some(({ downtime }) => downtime === true),
          );
          lingering = new Map([...lingering, ...lingeringDisruption(names, seen.get(size) ?? new Map(), entries)]);
          return size === wanted.length ? { size } : { size, note: batchLimitNote(wanted.length, size, refusals) };
        }
        if (clock.monotonic() >= until || signal.aborted) {
          stop(most.judged);
          return undefined;
        }
        reportWait(most.judged);
        await sleepUnlessAborted(clock, observeAgainMs, signal);
      }
    },
    back: async (names) => {
      const snapshot = await observe();
      return new Map(
        names.flatMap((name): readonly (readonly [string, string])[] => {
          const [refusal] = refusing(near.judgeUndo(snapshot, before, name));
          return refusal === undefined ? [] : [[name, `${refusal.guard}: ${refusal.message}`]];
        }),
      );
    },
    hold: async (done, over) => {
      near = guarding.around(withHosts(done, new Map()), whole.snapshot);
      await probe?.before(done, new Map(), false);
      const disruptions = disruptionBy([...lingering.keys()], lingering);
      const withLosses = trackLosses(near, latest);
      const ask = async (isFinal: boolean): Promise<readonly Judged[]> => {
        const snapshot = await observe();
        const judged = withLosses(near.judge(snapshot, disruptions, 'after'), snapshot);
        return probe === undefined || refusing(judged).length > 0 ? judged : [...judged, await probe.after(isFinal)];
      };
      for (let isLast = false; !isLast && !signal.aborted; ) {
        isLast = over.aborted;
        const judged = await passing(ask, Math.min(guarding.patienceMs, inPause.toleranceMs * timeoutFactor));
        if (judged === undefined) return false;
        if (awaited.size > 0) report(judged);
        await sleepUnlessAborted(clock, inPause.observeAgainMs, over);
      }
      return true;
    },
    during: (busy, work) => backends.during(near.sample(busy), work),
    after: async (isLast) => {
      if (check) return true;
      if (isLast) near = guarding;
      const judged = await passing(async () =>
        near.judge(await observe(), disruptionBy([...lingering.keys()], lingering), 'after'),
      );
      if (judged === undefined) return false;
      report(judged);
      if (probe === undefined) return true;
      const probed = await passing(async (isFinal) => [await probe.after(isFinal)]);
      // The figures at the end say enough about a probe that never made the rollout wait.
      if (probed !== undefined && awaited.size > 0) report(probed);
      return probed !== undefined;
    },
  };
}

/**
 * Returns a function that turns the pass of a guard into a refusal, if something that worked in an earlier snapshot does not
 * work in this one. A guard alone would pass while the cluster has a reserve, although the last batch may have broken.
 */
function trackLosses(
  guarding: Guarding,
  first: Snapshot,
): (judged: readonly Judged[], snapshot: Snapshot) => readonly Judged[] {
  const worked = guarding.working(first).map((parts) => new Set(parts));
  return (judged, snapshot) => {
    const working = guarding.working(snapshot);
    return judged.map((one, at) => {
      const now = new Set(working[at]);
      const lost = [...(worked[at] ?? [])].filter((part) => !now.has(part));
      worked[at] = new Set([...lost, ...now]);
      if (lost.length === 0 || one.verdict === 'refuse') return one;
      const message = `The cluster has degraded during the pause. No longer ready: ${someOf(lost)}`;
      return { guard: one.guard, verdict: 'refuse', message, numbers: { lost } };
    });
  };
}

/** Returns the active hosts of the play that are not in this batch. */
function othersOf({ play, hosts }: BatchContext): readonly HostState[] {
  const own = new Set(hosts);
  return play.hosts.filter((host) => isActive(host) && !own.has(host));
}
