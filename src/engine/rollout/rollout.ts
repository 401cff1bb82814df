import pLimit from 'p-limit';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { someOf } from '../../core/some-of.ts';
import type { Block } from '../../project/playbook/tree.ts';
import { hostShell } from '../connection/open-shell.ts';
import type { Kept } from '../connection/shell.ts';
import type { BatchContext, Inside } from '../context.ts';
import { type HostState, isActive, isOut } from '../host-state.ts';
import { refused } from '../failures.ts';
import type { Rollout } from './find-rollouts.ts';
import { createGuarding } from './guards.ts';
import { halt } from './halt.ts';
import { forgetKept, leaveKept, rollBack } from '../task/rollback.ts';
import { smallBatch } from './largest-allowed-batch.ts';
import { createPauses, missingTerminal, type PauseEnd } from './pause.ts';
import { createProbe } from './probe.ts';
import { dueHosts, type RolloutSettings, rolloutSettings } from './settings.ts';
import { createWatch, type Watch } from './watch.ts';

/**
 * Runs a block with `rolling`. Each batch of hosts runs the complete block and the handlers that it notified before the
 * next batch begins.
 */
export async function runRollingBlock(
  block: Block,
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
  runBlock: (block: Block, hosts: readonly HostState[], batch: BatchContext, inside: Inside) => Promise<void>,
  flush: (batch: BatchContext, hosts: readonly HostState[], inside: Inside) => Promise<void>,
): Promise<void> {
  if (block.rolling === undefined) return;
  const entries = [...block.entries, ...block.rescue, ...block.always];
  const done = await runRollout(
    { rolling: block.rolling, entries, batchOf: () => batch },
    hosts,
    batch,
    async (some) => {
      await runBlock(block, some, batch, inside);
      await flush(batch, some, inside);
    },
  );
  if (done.ok) return;
  const { clock, emit } = batch.play.run.options;
  const { message, at: place = block.at } = done.error;
  emit({ type: 'warning', severity: 'error', at: clock.now(), message, place });
  halt('failed', hosts, batch);
}

/** Runs one batch after the other until all hosts are done, a guard refuses, or more than `max_failed` hosts failed. */
export async function runRollout(
  rollout: Rollout,
  hosts: readonly HostState[],
  batch: BatchContext,
  runBatch: (hosts: readonly HostState[]) => Promise<void>,
): Promise<Result<void, Failure>> {
  const { rolling } = rollout;
  const due = await dueHosts(rollout, hosts, batch);
  if (!due.ok) return due;
  const [first, ...others] = due.value;
  if (first === undefined) return ok(undefined);
  if (!(await lockHosts(due.value, batch))) {
    halt('refused', hosts, batch);
    return ok(undefined);
  }
  const settings = await rolloutSettings(rolling, [first, ...others], batch);
  if (!settings.ok) return settings;
  const unanswerable = missingTerminal(rolling, settings.value.pause, batch.play.run.options);
  if (unanswerable !== undefined) return err(refused(unanswerable, rolling.at));
  const guarding = await createGuarding(rolling, [first, ...others], batch);
  if (!guarding.ok) return err(refused(guarding.error, rolling.at));
  const probe = rolling.guards.length === 0 ? undefined : await createProbe(guarding.value.cluster, due.value, batch);
  const watch = createWatch(rollout, hosts, batch, guarding.value, probe);
  try {
    if (await watch.begin(settings.value.batches))
      await runBatches({ rolling, settings: settings.value, watch }, hosts, batch, runBatch);
  } finally {
    await probe?.end();
  }
  return ok(undefined);
}

async function runBatches(
  {
    rolling,
    settings,
    watch,
  }: Pick<Rollout, 'rolling'> & { readonly settings: RolloutSettings; readonly watch: Watch },
  hosts: readonly HostState[],
  batch: BatchContext,
  runBatch: (hosts: readonly HostState[]) => Promise<void>,
): Promise<void> {
  const { options } = batch.play.run;
  const { maxFailed } = settings;
  const pauses = createPauses(rolling, settings.pause, watch, batch);
  const pending = [...settings.batches];
  let failed = 0;
  let most = hosts.length;
  for (let done = 0; ; done += 1) {
    const wanted = (pending.shift() ?? []).filter(isActive);
    if (options.signal.aborted || (wanted.length === 0 && pending.length === 0)) return;
    if (wanted.length === 0) continue;
    const remaining = (): readonly HostState[] => [wanted, ...pending].flat();
    const paused = await pauses.before(wanted, remaining);
    if (paused !== 'over') return stopEarly(paused, remaining(), hosts, batch);
    const allowed = await watch.before(wanted.slice(0, most), done === 0);
    if (allowed === undefined) return;
    if (options.deadline !== undefined && options.clock.now() >= options.deadline && !options.check)
      return stopEarly('deadline', remaining(), hosts, batch);
    const some = wanted.slice(0, allowed.size);
    // If guards allow few of many hosts, predicting all the others again for each batch would take quadratic time.
    most = Math.max(allowed.note === undefined ? Math.min(2 * most, hosts.length) : 2 * allowed.size, smallBatch);
    if (allowed.size < wanted.length) pending.unshift(wanted.slice(allowed.size));
    const place = { index: done + 1, total: done + 1 + pending.length };
    reportBatch(some, place, allowed.note, batch);
    const changes = keepChanges(some, rolling.onFailure === 'rollback' && !options.check, watch, batch);
    await watch.during(
      some.map((host) => host.name),
      () => runBatch(some),
    );
    if (options.signal.aborted) {
      for (const host of some) leaveKept(host, 'as the run was stopped', batch);
      return;
    }
    failed += some.filter(isOut).length;
    if (failed > maxFailed) {
      const names = someOf(pending.flat().map((host) => host.name)) || 'none';
      const message = `The rollout stopped at batch ${place.index} of ${place.total}: ${failed} failed, "max_failed" allows ${maxFailed}; not touched: ${names}`;
      options.emit({ type: 'warning', at: options.clock.now(), message, place: rolling.at });
      await changes.undo();
      halt('failed', hosts, batch);
      return;
    }
    if (!(await watch.after(pending.length === 0))) {
      await changes.undo();
      return;
    }
    await changes.accept();
    pauses.after(some);
  }
}

/** Ends the run between two batches. */
function stopEarly(
  why: Exclude<PauseEnd, 'over'>,
  remaining: readonly HostState[],
  hosts: readonly HostState[],
  batch: BatchContext,
): void {
  const { clock, emit } = batch.play.run.options;
  const reason = {
    deadline: 'The deadline allows no further batch',
    declined: 'The next batch was not confirmed',
    stopped: 'The rollout has stopped in its pause',
  }[why];
  const message = `${reason}. Not begun: ${someOf(remaining.map(({ name }) => name))}`;
  emit({ type: 'warning', at: clock.now(), message });
  if (why !== 'stopped') halt('paused', hosts, batch);
}

function reportBatch(
  hosts: readonly HostState[],
  place: { readonly index: number; readonly total: number },
  note: string | undefined,
  { play }: BatchContext,
): void {
  const { clock, emit } = play.run.options;
  emit({
    type: 'batch-start',
    at: clock.now(),
    playId: play.playId,
    kind: 'rolling',
    ...place,
    hosts: hosts.map((host) => host.name),
    ...(note === undefined ? {} : { note }),
  });
}

/** The changes of one batch. */
interface BatchChanges {
  /** Undoes them after a failure. */
  readonly undo: () => Promise<void>;
  /** Keeps them for good, once the guards have passed. */
  readonly accept: () => Promise<void>;
}

/** Begins to keep what the changes of a batch replace. If `mayUndo` is false, nothing is kept and nothing undone. */
function keepChanges(some: readonly HostState[], mayUndo: boolean, watch: Watch, batch: BatchContext): BatchChanges {
  if (!mayUndo) return { undo: async () => undefined, accept: async () => undefined };
  // In a rollout inside a batch of another rollout, the outer rollout keeps the changes made before this batch.
  const outer: Outer = new Map(some.map((host) => [host, host.kept]));
  for (const host of some) host.kept = [];
  return { undo: () => takeBack(outer, watch, batch), accept: () => settle(outer) };
}

/**
 * Takes the locks of all hosts before the guards observe them. Returns false if another run has one of them, so that the
 * rollout must not begin.
 */
async function lockHosts(hosts: readonly HostState[], batch: BatchContext): Promise<boolean> {
  const { run, name } = batch.play;
  if (run.locks === undefined) return true;
  const taken = await pLimit(Math.max(1, run.options.forks)).map(hosts, async (host) => {
    const shell = hostShell(host, batch);
    const session = await shell.session();
    // The first task will report that the host cannot be reached.
    if (!session.ok) return undefined;
    const lock = await shell.lock(session.value, name);
    const result = await lock?.take();
    return result?.ok === false && result.error.reason === 'locked' ? result.error : undefined;
  });
  const refusal = taken.find((one) => one !== undefined);
  if (refusal === undefined) return true;
  const { clock, emit } = run.options;
  const message = refusal.help === undefined ? refusal.message : `${refusal.message}. ${refusal.help}`;
  emit({ type: 'warning', severity: 'error', at: clock.now(), message });
  return false;
}

/** Hosts of a batch, each with the changes that the outer batch keeps. */
type Outer = ReadonlyMap<HostState, Kept[] | undefined>;

/**
 * Undoes the changes of the failed batch. Earlier batches stay, since they were verified, and so do changes whose
 * undoing a guard refuses.
 */
async function takeBack(some: Outer, watch: Watch, batch: BatchContext): Promise<void> {
  const changed = [...some].filter(([host]) => (host.kept ?? []).length > 0);
  const refusals = changed.length === 0 ? new Map() : await watch.back(changed.map(([host]) => host.name));
  const back = await Promise.all(
    changed.map(async ([host, outer]) => {
      const refusal = refusals.get(host.name);
      if (refusal !== undefined) leaveKept(host, `as that would do harm (${refusal})`, batch);
      return refusal === undefined && (await rollBack(host, batch)) ? [{ host, outer }] : [];
    }),
  );
  for (const { host, outer } of back.flat()) {
    if (outer === undefined) await forgetKept(host.kept ?? []);
  }
  for (const [host, outer] of some) host.kept = outer;
}

/** Forgets the changes of a verified batch, or passes them to the outer batch, which may still have to undo them. */
async function settle(some: Outer): Promise<void> {
  await Promise.all([...some].map(([host, outer]) => forgetKept(outer === undefined ? (host.kept ?? []) : [])));
  for (const [host, outer] of some) {
    outer?.push(...(host.kept ?? []));
    host.kept = outer;
  }
}
