import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { createProgram } from '../../../src/cli/program.ts';
import { messageOf } from '../../../src/core/result.ts';
import { createRunStore, stateDirectory } from '../../../src/engine/runs/run-store.ts';
import type { Transport } from '../../../src/host/session.ts';
import { createSystem } from '../../../src/system/system.ts';
import { dryRunHere } from '../dry-run.ts';
import { journalIn, sentIn } from '../journals.ts';
import { type Notes, notesIn, type RecorderJob } from './cuts.ts';
import { isChange } from './recording.ts';
import { type Answer, intercepting, taping } from './tape.ts';

// The command line of hlb, which records cut points: `node recorder.js JOB_FILE ARGUMENTS_OF_HLB...`.
// For each cut, it calls itself as `node recorder.js JOB_FILE --dry-run TAPE_FILE`, so that no failure there can end the run.

const [, self = '', jobFile = '', ...args] = process.argv;
const job: RecorderJob = JSON.parse(readFileSync(jobFile, 'utf8'));
const folder = dirname(jobFile);
const system = createSystem(process);
const tape: Answer[] = [];
const taped = (real: Transport): Transport => taping(tape, system.cwd, real);
const say = (text: string): void => system.err.write(`recorder: ${text}\n`);

/** A dry run takes some seconds. A hold must stay well below the time limit of a drain. */
const dryRunLimitMs = 150_000;

async function recordDryRun(file: string): Promise<number> {
  // Without the journal of the held run, it sees the cluster as another controller would.
  const env = { XDG_STATE_HOME: join(folder, 'state') };
  const ran = await dryRunHere(system.cwd, job.command, { network: taped, newRunId: system.newRunId }, env);
  writeFileSync(file, JSON.stringify(tape));
  say(`${ran.isAdmitted ? 'admitted' : `NOT ADMITTED\n${ran.text}\n`} with the visits [${ran.visits?.join(', ')}]`);
  return 0;
}

/**
 * Holds each change until `pause` has ended, which it calls only while no change is under way. The event loop goes on, so
 * locks are renewed and keepalives are answered.
 */
function pausingBeforeChanges(pause: () => Promise<void>, real: Transport): Transport {
  let underWay = 0;
  let paused = Promise.resolve();
  return intercepting(real, (_, session) => async (steps, options) => {
    if (!isChange(steps)) return session.run(steps, options);
    underWay += 1;
    if (underWay === 1) paused = pause();
    await paused;
    return session.run(steps, options).finally(() => (underWay -= 1));
  });
}

async function recordRun(): Promise<number> {
  const runId = system.newRunId();
  const runFolder = dirname(createRunStore(stateDirectory(system) ?? '').eventsOf(runId));
  const earlier = notesIn(folder);
  const notes: Notes = { runs: [...earlier.runs, runFolder], cuts: [...earlier.cuts] };
  const save = (): void => writeFileSync(join(folder, 'notes.json'), JSON.stringify(notes));
  const journal = () => notes.runs.filter((one) => existsSync(one)).flatMap(journalIn);

  /** Records a cut if one of these moments has none yet. */
  const cut = async (moments: readonly string[], records: number): Promise<void> => {
    const names = moments.filter((name) => !notes.cuts.some((one) => one.names.includes(name)));
    if (names.length === 0) return;
    const file = join(folder, `cut-${notes.cuts.length}.json`);
    notes.cuts.push({ names, records, file });
    save();
    const limits = { timeout: dryRunLimitMs, killSignal: 'SIGKILL' } as const;
    const { stderr } = await promisify(execFile)(process.execPath, [self, jobFile, '--dry-run', file], limits);
    say(`${names.join(', ')}: ${stderr.replace('recorder: ', '').trim()}`);
  };
  const cutIfDue = async (): Promise<void> => {
    const records = journal();
    const over = sentIn(records).filter(({ endsAt }) => endsAt < records.length);
    const reached = job.points.filter(({ host, after, times = 1 }) => {
      const changes = over.flatMap((one) => (one.host === host ? one.changes : []));
      return changes.filter((change) => change.startsWith(after)).length >= times;
    });
    await cut(['before the run', ...reached.map(({ host, after }) => `after "${after}" on ${host}`)], records.length);
  };
  const quietly = (work: () => Promise<unknown>): Promise<void> =>
    work().then(
      () => undefined,
      (error: unknown) => say(`FAILED: ${messageOf(error)}`),
    );

  await quietly(async () => save());
  const network = (real: Transport): Transport =>
    pausingBeforeChanges(() => quietly(cutIfDue), job.keepsRun ? taped(real) : real);
  let code = 0;
  const program = createProgram({ ...system, network, newRunId: () => runId }, (ended) => (code = ended));
  await program.parseAsync(['node', 'hlb', ...args]);
  if (code !== 0) return code;
  if (job.keepsRun) await quietly(async () => writeFileSync(join(folder, 'run.json'), JSON.stringify(tape)));
  await quietly(async () => cut(['after the run'], journal().length));
  return code;
}

const code = await (args[0] === '--dry-run' ? recordDryRun(args[1] ?? '') : recordRun());
process.stdout.write('', () => process.stderr.write('', () => process.exit(code)));
