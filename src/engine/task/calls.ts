import type { Diff } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import { changeOfAsked } from '../../host/assume.ts';
import { describeChange } from '../../host/describe.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import type { Shell } from '../connection/shell.ts';
import { notBegun, sleepUnlessAborted, stopped } from '../connection/sleep.ts';
import { applyChanges, reportingWaits } from './apply.ts';
import { anything, mayBring, onlyReads } from './assumptions.ts';
import { settleJob } from './background.ts';
import { checkOnHost, checksOnHost } from './bridged-check.ts';
import type { Call, CallResult } from './call.ts';
import { type Applied, finishedCall, refusedCall, staleCall } from './call-result.ts';
import { diffsOf } from './diffs.ts';
import { causeOf, type Knowledge, namedBy, nothingKnown, observeFor, observeStage } from './observe.ts';
import { type Drawn, drawPlans, declaresNoChange, type Planned } from './plan.ts';
import { dependsOn, unknownCall } from './unknown.ts';

/**
 * The maximum number of times to repeat a plan because its facts were stale. Hosts that delegate edits of one file to the
 * same host make each other's plans stale, and each attempt lets one of them through.
 */
const maximumReplans = 100;
/** The maximum number of stages in one plan. A module that exceeds it has a bug. */
const maximumStages = 8;
const pollMs = 1000;

/** The result of a call. `lost` ends the stream: the state of the changes in the last intent is then unknown. */
export type Executed =
  | { readonly kind: 'result'; readonly result: CallResult }
  | { readonly kind: 'lost'; readonly failure: Failure };

/**
 * Runs calls on one host in as few round trips as possible: all observations in one, then the plans (pure), then all
 * changes in one. If a plan needs a fact that an earlier change made unknown, applies the plans so far and observes the
 * host again. Yields results in the order of the calls. If the caller stops reading, the remaining calls do not run.
 */
export async function* executeCalls(calls: readonly Call[], shell: Shell): AsyncGenerator<Executed, void, void> {
  const replans = new Map<Call, number>();
  let known = nothingKnown;
  let pending = calls;
  while (pending.length > 0) {
    const segment = await runSegment(pending, known, shell, replans);
    if (!segment.ok) {
      yield { kind: 'lost', failure: segment.error };
      return;
    }
    for (const [index, result] of segment.value.results.entries()) {
      const call = pending[index];
      const settled =
        call?.background === undefined ? ok(result) : await settleJob(result, call, call.background, shell);
      if (!settled.ok) {
        yield { kind: 'lost', failure: settled.error };
        return;
      }
      yield { kind: 'result', result: settled.value };
    }
    if (segment.value.lost !== undefined) {
      yield { kind: 'lost', failure: segment.value.lost };
      return;
    }
    known = segment.value.known;
    const waits = pending[0] !== undefined && (replans.get(pending[0]) ?? 0) > 0;
    if (segment.value.results.length === 0 && !waits)
      throw new Error(`Module "${pending[0]?.task.module.name}" names facts that are never known`);
    pending = pending.slice(segment.value.results.length);
  }
}

interface Segment {
  /** At least one result, unless stale facts require another attempt. */
  readonly results: readonly CallResult[];
  /** The facts that remain valid for the next calls. */
  readonly known: Knowledge;
  /** Set if the connection was lost after these results. */
  readonly lost?: Failure;
}

async function runSegment(
  calls: readonly Call[],
  before: Knowledge,
  shell: Shell,
  replans: Map<Call, number>,
): Promise<Result<Segment, Failure>> {
  const checked = shell.check ? calls.findIndex((call) => checksOnHost(call, shell)) : -1;
  if (checked > 0) return runSegment(calls.slice(0, checked), before, shell, replans);
  if (checked === 0 && calls[0] !== undefined) {
    const result = await checkOnHost(calls[0], shell);
    return result.ok ? ok({ results: [result.value], known: nothingKnown }) : result;
  }
  const observed = await observeFor(calls, before, shell);
  if (!observed.ok) {
    // Calls without observations can finish even if the host is unreachable.
    const asking = calls.findIndex((call) => namedBy(call, before.facts).length > 0);
    if (asking <= 0) return observed;
    const done = await runSegment(calls.slice(0, asking), before, shell, replans);
    return done.ok ? ok({ ...done.value, lost: done.value.lost ?? observed.error }) : done;
  }
  // Hosts often answer together. Each can begin its changes while the next one is planned.
  if (observed.value !== before) await shell.takeTurn();
  const drawn = drawPlans(calls, observed.value);
  const refusal =
    drawn.refusal === undefined ? [] : [refusedCall(drawn.refusal.call, drawn.refusal.plan, drawn.refusal.facts)];
  const diffs = await diffsOf(drawn.planned, shell);
  if (!diffs.ok) return diffs;
  const diffOf = (changes: readonly Change[]): readonly Diff[] =>
    changes.flatMap((change) => diffs.value.get(change) ?? []);
  if (shell.check) return ok(simulateChanges(drawn, calls, observed.value, shell, diffOf));
  const applied = await applyChanges(
    drawn.planned.map(({ call, plan }) => ({ call, changes: plan.changes })),
    shell,
  );
  if (!applied.ok) {
    const changing = drawn.planned.findIndex(({ plan }) => plan.changes.length > 0 || plan.then !== undefined);
    const idle = drawn.planned.slice(0, changing);
    if (idle.length === 0) return applied;
    const reported = idle.map((planned) => finishedCall(planned, { changes: [], outcomes: [] }, []));
    return ok({ results: reported, known: nothingKnown, lost: applied.error });
  }
  const results: CallResult[] = [];
  const lastBegun = applied.value.findLastIndex((outcomes) => outcomes.some(({ status }) => status !== 'skipped'));
  for (const [index, planned] of drawn.planned.entries()) {
    const outcomes = applied.value[index] ?? [];
    if (shell.signal.aborted && index > lastBegun && (index > 0 || outcomes.length > 0)) {
      const beginsTask = index > 0 && calls[index - 1]?.task !== planned.call.task;
      return ok({ results, known: nothingKnown, lost: beginsTask ? notBegun : stopped });
    }
    if (outcomes.some((outcome) => outcome.status === 'stale')) {
      const times = (replans.get(planned.call) ?? 0) + 1;
      replans.set(planned.call, times);
      if (times > maximumReplans) results.push(staleCall(planned.call, planned.plan.changes, outcomes));
      return ok({ results, known: nothingKnown });
    }
    // The shell skipped this call after another call failed. That failure may be ignored, so try this call again.
    if (outcomes[0]?.status === 'skipped') return ok({ results, known: nothingKnown });
    const { changes, then } = planned.plan;
    const staged = then === undefined ? ok({ changes, outcomes }) : await runStages(planned, outcomes, shell);
    if (!staged.ok) return staged;
    results.push(finishedCall(planned, staged.value, diffOf(changes)));
  }
  const clean =
    results.every((one) => one.outcome !== 'failed') && drawn.planned.every(({ plan }) => plan.then === undefined);
  return ok({
    results: [...results, ...refusal],
    known: clean ? { ...nothingKnown, facts: drawn.facts } : nothingKnown,
  });
}

/** Runs the later stages of a plan, which can only be planned after its first changes. */
async function runStages(
  planned: Planned,
  first: readonly ChangeOutcome[],
  shell: Shell,
): Promise<Result<Applied, Failure>> {
  const changes: Change[] = [...planned.plan.changes];
  const outcomes: ChangeOutcome[] = [...first];
  let stage = planned.plan.then;
  let { facts } = planned;
  const warnings: string[] = [];
  const fail = (reason: string): void => {
    outcomes.push({ status: 'failed', code: 1, stdout: '', stderr: reason, durationMs: 0, reason: 'verify' });
    changes.push(...planned.plan.changes.slice(-1));
  };
  const { clock } = shell;
  const report = reportingWaits(shell);
  let [last, effects] = [first, planned.plan.effects];
  for (let count = 0; stage !== undefined && count < maximumStages && allDone(last); ) {
    if (stage.waitsFor === undefined) count += 1;
    else {
      report(stage.waitsFor);
      if (!(await sleepUnlessAborted(clock, pollMs, shell.signal))) return err(stopped);
    }
    const observed = await observeStage(stage, facts, shell, planned.call.environment);
    if (!observed.ok) return observed;
    facts = observed.value.facts;
    const { problem } = observed.value;
    if (problem !== undefined) {
      fail(problem.message);
      break;
    }
    const next = stage.plan(seenIn(facts), { now: clock.now() / 1000, outcomes: last });
    if (next.kind === 'refuse') {
      // Nothing was applied that could have failed, such as after an update of the package index.
      if (stage.waitsFor !== undefined || changes.every(({ quiet }) => quiet === true))
        return ok({ changes, outcomes, facts, refusal: next });
      fail([next.reason, next.help ?? []].flat().join('. '));
      break;
    }
    // A poll warns of what it is about to do, which must not wait for the end of the task.
    if (next.then?.waitsFor === undefined) warnings.push(...next.warnings);
    else for (const warning of next.warnings) shell.warn(warning);
    const applied = await applyChanges([{ call: planned.call, changes: next.changes }], shell);
    if (!applied.ok) return applied;
    changes.push(...next.changes);
    [last = []] = applied.value;
    outcomes.push(...last);
    effects = [...effects, ...next.effects];
    stage = next.then;
  }
  return ok({ changes, outcomes, facts, warnings, effects });
}

function allDone(outcomes: readonly ChangeOutcome[]): boolean {
  return outcomes.every((outcome) => outcome.status === 'done');
}

/** Check mode: completes the plans without sending changes. A call that needs an unknown fact is itself unknown. */
function simulateChanges(
  drawn: Drawn,
  calls: readonly Call[],
  observed: Knowledge,
  shell: Shell,
  diffOf: (changes: readonly Change[]) => readonly Diff[],
): Segment {
  const results = drawn.planned.map((planned) => {
    const { task } = planned.call;
    if (!declaresNoChange(task)) shell.assumed.push(...planned.plan.changes.map((change) => ({ change, task })));
    const rest =
      planned.plan.then === undefined
        ? {}
        : { unknown: `What follows can only be known after: ${planned.plan.changes.map(describeChange).join('; ')}` };
    return finishedCall(
      planned,
      { changes: planned.plan.changes, outcomes: [], ...rest },
      diffOf(planned.plan.changes),
    );
  });
  const { refusal: refused } = drawn;
  if (refused !== undefined && !shell.assumed.some(mayBring))
    return { results: [...results, refusedCall(refused.call, refused.plan, refused.facts)], known: nothingKnown };
  const next = calls[results.length];
  if (next === undefined || results.length > 0) return { results, known: nothingKnown };
  const { task } = next;
  const cause = causeOf(next, observed);
  if (!onlyReads(task.module)) {
    const change = task.module.farReaching === true ? anything : changeOfAsked(namedBy(next, observed.facts));
    shell.assumed.push({ change, task });
  }
  const because =
    refused !== undefined
      ? `${refused.plan.reason}; a task before this one may change that`
      : cause === undefined
        ? 'It depends on what an earlier task would change'
        : dependsOn(cause);
  return { results: [unknownCall(next.item, because)], known: nothingKnown };
}
