import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { limits } from '../../core/limits.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { EarlierResults } from '../../engine/journal/earlier-results.ts';
import { openFileJournal } from '../../engine/journal/file-journal.ts';
import { type Journal, noJournal, unwritableJournal } from '../../engine/journal/journal.ts';
import { createJournalKey } from '../../engine/journal/key.ts';
import type { Progress } from '../../engine/journal/progress.ts';
import type { JournalRecord, RunRecord } from '../../engine/journal/record.ts';
import type { Input } from '../input/load.ts';
import type { PlayOptions } from '../play/options.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { changingHosts, type Earlier, earlierOf, lastRun, nothing, obsoleteRuns, workOf } from './earlier.ts';
import { type EventLog, openEventLog, withEventsFirst } from '../../engine/runs/event-log.ts';
import { inputDigests } from './inputs.ts';
import { thisProcess } from '../../engine/runs/process.ts';
import { continueRun, problemsOf, runToResume } from './resume.ts';
import { createRunStore, type RunStore, stateDirectory } from '../../engine/runs/run-store.ts';
import { journalSecret } from '../../engine/runs/secret.ts';

export interface RunBeginning {
  readonly runId: string;
  readonly input: Pick<Input, 'playbooks' | 'inventory' | 'readTexts'>;
  readonly options: PlayOptions;
  readonly redact: (text: string) => string;
  readonly warn: (message: string) => void;
}

export interface BegunRun extends Earlier {
  readonly journal: Journal;
  /** Absent if the run has no journal. */
  readonly events?: EventLog | undefined;
  /** Absent if the run has no journal. */
  readonly store?: RunStore | undefined;
  readonly earlier?: EarlierResults | undefined;
}

/**
 * Opens the journal of a run and reads the state that the previous run left. If the journal cannot be opened, the run stops
 * before its first change. A run in check mode reads the previous journal, but writes none. Returns an error if `--resume`
 * is not possible.
 */
export function beginRun(beginning: RunBeginning, system: System): Result<BegunRun, readonly Diagnostic[]> {
  const { runId, input, options, redact, warn } = beginning;
  const isCheck = options.check === true;
  const resumes = options.resume === true || options.resumeAnyway === true;
  const directory = stateDirectory(system);
  const lost = (why: string): void => warn(`The journal of this run is incomplete: ${why}`);
  if (directory === undefined) {
    const why = 'the user has no home, and XDG_STATE_HOME names no folder';
    if (resumes) return err([problem('cli/nothing-to-resume', `No journals are kept: ${why}`)]);
    return ok({ ...nothing, journal: isCheck ? noJournal : unwritableJournal(why) });
  }
  const store = createRunStore(directory);
  const now = system.clock.now();
  const work = workOf(input.playbooks, options, system);
  const last = lastRun(store, work);
  const found = resumes ? runToResume(store, last) : undefined;
  if (found?.ok === false) return err([found.error]);
  const resumed = found?.value;
  let journal = noJournal;
  let events: EventLog | undefined;
  const earlier = earlierOf(store, last, now, resumed === undefined ? undefined : resumedFrom(resumed));
  let results: EarlierResults | undefined;
  try {
    const secret = journalSecret(directory);
    const key = createJournalKey(secret, runId);
    const inputs = inputDigests(input, options, system.cwd, key.digest);
    const carried: JournalRecord[] = [];
    if (resumed !== undefined) {
      const problems = options.resumeAnyway === true ? [] : problemsOf(resumed, inputs, input.playbooks);
      if (problems.length > 0) return err(problems);
      const continued = continueRun(resumed, createJournalKey(secret, resumed.run.runId), key);
      results = continued.earlier;
      carried.push(...continued.carried);
    }
    journal = { ...noJournal, key };
    if (!isCheck) {
      const run: RunRecord = {
        kind: 'run',
        version: 1,
        runId,
        at: now,
        ...work,
        inputs,
        ...(options.limit === undefined ? {} : { limit: options.limit }),
        by: thisProcess(),
        pending: [...earlier.pending],
        interims: [...earlier.interims],
        ...(earlier.beside.length === 0 ? {} : { beside: [...earlier.beside] }),
        ...(resumed === undefined ? {} : { resumes: resumed.run.runId }),
      };
      journal = openFileJournal(store.add(runId), { key, redact, onProblem: lost });
      journal.write([run, ...carried]);
      events = openEventLog(store.eventsOf(runId));
      journal = withEventsFirst(journal, events);
      removeOldest(store);
    }
  } catch (error) {
    const why = messageOf(error);
    // Without the results of the earlier run, this one would repeat finished commands.
    if (resumed !== undefined && results === undefined)
      return err([problem('cli/journal-damaged', `Run ${resumed.run.runId} cannot be continued: ${why}`)]);
    if (!isCheck) journal = unwritableJournal(why);
  }
  return ok({ ...earlier, journal, events, store: events && store, earlier: results });
}

/** Returns what a run left for the run that continues it. A run that failed left the state of its hosts on purpose. */
function resumedFrom(progress: Progress): Earlier {
  const { run, end, pending, interims } = progress;
  const isInterrupted = end === undefined || end.exitCode === exitCodes.interrupted;
  const notices = [`This run continues run ${run.runId}`];
  return { ...nothing, pending, interims: isInterrupted ? interims : [], changing: changingHosts(progress), notices };
}

function removeOldest(store: RunStore): void {
  try {
    for (const id of obsoleteRuns(store, store.list().slice(limits.keptRuns))) store.remove(id);
  } catch {
    // The later journals stay too, or the next run would take this one for the last of its work.
  }
}
