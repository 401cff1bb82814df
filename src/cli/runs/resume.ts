import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, type Result } from '../../core/result.ts';
import { placeText } from '../../core/source.ts';
import { createEarlierResults, type EarlierResults } from '../../engine/journal/earlier-results.ts';
import type { JournalKey } from '../../engine/journal/journal.ts';
import type { InterruptedCall, Progress } from '../../engine/journal/progress.ts';
import type { JournalRecord } from '../../engine/journal/record.ts';
import { entryName, leaves } from '../../project/playbook/select.ts';
import type { Playbook } from '../../project/playbook/tree.ts';
import { inOrder, someNames } from '../../report/counted.ts';
import { problem } from '../problem.ts';
import { changedInputs } from './inputs.ts';
import { isAlive } from '../../engine/runs/process.ts';
import type { RunStore, RunSummary } from '../../engine/runs/run-store.ts';

/** Finds the run that `--resume` continues. The error says why there is none. */
export function runToResume(store: RunStore, last: RunSummary | undefined): Result<Progress, Diagnostic> {
  const nothing = (why: string) => err(problem('cli/nothing-to-resume', why, 'Run them without --resume'));
  if (last === undefined) return nothing('No run of these playbooks with this inventory is known');
  const { run, end } = last;
  if (end?.exitCode === 0)
    return nothing(`The last run of these playbooks finished without a failure (run ${run.runId})`);
  if (end === undefined && isAlive(run.by) === true)
    return err(
      problem(
        'cli/run-goes-on',
        `Run ${run.runId} has not ended: ${run.by.user} runs it as process ${run.by.pid}`,
        'Wait until it is over, or interrupt it',
      ),
    );
  const read = store.read(run.runId);
  return read.ok
    ? read
    : err(problem('cli/journal-damaged', `Run ${run.runId}: ${read.error}`, 'Run the playbooks without --resume'));
}

/** Returns why `--resume` refuses to continue a run. `--resume-anyway` ignores these problems. */
export function problemsOf(
  { run, interrupted }: Progress,
  inputs: Readonly<Record<string, string>>,
  playbooks: readonly Playbook[],
): readonly Diagnostic[] {
  const changed = changedInputs(run.inputs, inputs);
  // A loop may have been interrupted at many items, and a task on many hosts.
  const repeating = new Map<string, Set<string>>();
  for (const call of interrupted.filter(({ task }) => task.repeats === true)) {
    const text = taskText(call, playbooks);
    repeating.set(text, (repeating.get(text) ?? new Set()).add(call.host));
  }
  return [
    ...(changed.length === 0
      ? []
      : [
          problem(
            'cli/resume-changed',
            `Changed since run ${run.runId} began: ${changed.join(', ')}`,
            '--resume-anyway continues with what there is now',
          ),
        ]),
    ...[...repeating].map(([text, hosts]) =>
      problem(
        'cli/resume-uncertain',
        `Interrupted on ${someNames(inOrder(hosts), 5)}, and nothing there shows whether it finished: ${text}`,
        '--resume-anyway runs it again',
      ),
    ),
  ];
}

function taskText({ task }: InterruptedCall, playbooks: readonly Playbook[]): string {
  const found = playbooks
    .flatMap(({ plays }) => plays)
    .flatMap(({ sections }) => sections)
    .flatMap(({ entries }) => leaves(entries))
    .find(({ id }) => id === task.id);
  return found === undefined ? task.id : `"${entryName(found)}" (${placeText(found.at)})`;
}

export interface Continuation {
  readonly earlier: EarlierResults;
  /** Records to copy into the journal of the new run, so that another run can continue that one. */
  readonly carried: readonly JournalRecord[];
}

/** Reads the results of an interrupted run. Encrypts them again, since each journal has its own key. */
export function continueRun({ results, interrupted }: Progress, before: JournalKey, now: JournalKey): Continuation {
  const kept = results.flatMap((record) => {
    const value = record.sealed === undefined ? undefined : before.open(record.sealed);
    return value === undefined ? [] : [{ ...record, sealed: now.seal(value) }];
  });
  const intents = interrupted.map(
    ({ host, at, task, changes }): JournalRecord => ({
      kind: 'intent',
      at,
      host,
      tasks: [task],
      changes: [...changes],
      notifies: {},
    }),
  );
  return { earlier: createEarlierResults(kept, interrupted, now), carried: [...kept, ...intents] };
}
