import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { exitCodes } from '../../../src/core/exit-codes.ts';
import type { System } from '../../../src/system/system.ts';
import { type DryRun, dryRunHere, playOf } from '../dry-run.ts';
import { type RanHere, ranHere } from '../hlb-here.ts';
import { journalIn, type Records } from '../journals.ts';
import { type Cuts, recordAgain } from './cuts.ts';
import { createSkippingClock } from './skipping-clock.ts';
import { playing, type Tape } from './tape.ts';

const runId = '20260101T000000-000000';

/** Gives the work a copy of the recorded project, and a system with the hosts and the time of the tape. */
async function replayed<T>(
  { project }: Cuts,
  tape: Tape,
  work: (dir: string, system: Partial<System>, onEnd: () => void) => Promise<T>,
): Promise<T> {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-replay-'));
  try {
    for (const [path, text] of Object.entries(project)) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), text);
    }
    const clock = createSkippingClock(tape[0]?.at ?? 0);
    const { network, unanswered } = playing(tape, dir, clock);
    // A guard may still ask its first question after Ctrl-C, when the recorder had already ended.
    let missed: number | undefined;
    const result = await work(dir, { clock, network, newRunId: () => runId }, () => (missed ??= unanswered.length));
    if ((missed ?? unanswered.length) > 0)
      throw new Error(`${recordAgain}: expected a recorded answer, found none of ${unanswered[0]?.slice(0, 2000)}`);
    return result;
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Makes the dry run of the recorded command on the hosts of one cut. */
export const dryRunAt = (cuts: Cuts, tape: Tape): Promise<DryRun> =>
  replayed(cuts, tape, (dir, system, onEnd) => dryRunHere(dir, cuts.command, system, {}, onEnd));

/** Runs the recorded command from its beginning to its end. */
export const replayRun = (cuts: Cuts): Promise<RanHere & { readonly journal: Records }> =>
  replayed(cuts, cuts.run, async (dir, system) => {
    const ran = await ranHere(
      dir,
      [...playOf(cuts.command, join(dir, 'inventory.yml')), '--view', 'lines'],
      {},
      system,
    );
    if (ran.code === exitCodes.badInput) throw new Error(ran.err);
    return { ...ran, journal: journalIn(join(dir, '.local/state/hlb/runs', runId)) };
  });
