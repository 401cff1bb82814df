import { basename } from 'node:path';
import type { Emit, Event } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { createRedactEvent } from '../../core/redact-event.ts';
import { run } from '../../engine/flow/run.ts';
import type { CommandText } from '../../report/recap-text.ts';
import type { View } from '../../report/view.ts';
import { printProblems, refuse } from '../diagnostics.ts';
import { interruptsOf } from './interrupts.ts';
import type { Input } from '../input/load.ts';
import { createAsk } from '../../system/prompt.ts';
import { beginRun } from '../runs/begin-run.ts';
import { createRecorder } from '../runs/recorder.ts';
import { endingPlays } from '../runs/ending-plays.ts';
import { ownName } from '../../engine/runs/process.ts';
import type { System } from '../../system/system.ts';
import { createFailedRepairs } from '../gate/failed-repairs.ts';
import { type Conclusion, createGate, type GateOptions } from '../gate/gate.ts';
import { unexpected } from '../unexpected.ts';
import { commonRunOptions } from './common-run-options.ts';
import { nextCommand, optionsForOperation } from './next-command.ts';
import type { PlayOptions } from './options.ts';
import { type Passwords, readPasswords } from './passwords.ts';
import { createPromptTime } from './prompt-time.ts';
import { reportFiles, writeReports } from './report-files.ts';
import { runsApart } from './runs-apart.ts';
import { chooseView, showsPhases } from './view.ts';

export interface PlayExtras {
  /** Playbooks that exist only in memory, by path. */
  readonly texts?: ReadonlyMap<string, string>;
  /** The view to use instead of the one that the options choose. */
  readonly ownView?: View;
  /** Returns the operator's command line with changes; `hides` returns whether a text has a known secret. */
  readonly command?: (hides: (text: string) => boolean) => CommandText;
  /** The command for the history, if there is no `command`. */
  readonly title?: string;
  /** The lines of a plan that the operator has seen before the run. The history and the reports keep them. */
  readonly plan?: readonly string[];
  /** The operator's options, for the commands of remedies. */
  readonly given?: string;
  /** Runs after a successful run, before its last line. It may return the command that this line advises. */
  readonly afterwards?: (input: Input) => Promise<string | undefined>;
  readonly onRest?: GateOptions['onRest'];
  /** Passwords that the operator has given already. */
  readonly passwords?: Passwords;
  /** True if the first Ctrl-C also stops what runs on the hosts. */
  readonly stopsAtOnce?: boolean;
}

/** Runs the loaded playbooks and returns the exit code. */
export async function execute(
  input: Input,
  limit: ReadonlySet<string> | undefined,
  options: PlayOptions,
  system: System,
  { title, plan: report, ...extras }: PlayExtras,
): Promise<number> {
  const { ownView, command: commandWith, given = '', afterwards, passwords: known, stopsAtOnce = false } = extras;
  const { redactor } = input;
  const again = commandWith?.((text) => redactor.text(text) !== text);
  const command: CommandText | undefined =
    again && (({ limit: some, ...change }) => again(some && runsApart(input) ? { ...change, limit: some } : change));
  const phases = showsPhases(input, options);
  const view = ownView ?? (await chooseView(options, system, command, phases));
  const { ask, deduct } = createPromptTime(createAsk(system, view), () => system.clock.monotonic());
  const passwords = await readPasswords(options, ask, redactor, known);
  if (!passwords.ok) return refuse([passwords.error], system, options);
  const runId = system.newRunId();
  const files = reportFiles(options);
  const listeners: Emit[] = files.map((file) => file.emit);
  const withoutSecrets = createRedactEvent(redactor, (host) => input.inventory.hosts.has(host));
  const emit = (event: Event): void => {
    const shown = withoutSecrets(deduct(event));
    view.emit(shown);
    for (const listen of listeners) listen(shown);
    if (event.type !== 'run-start' || report === undefined) return;
    // The view has shown this plan already.
    const seen = withoutSecrets({
      type: 'operation-plan',
      at: event.at,
      operation: '',
      visits: [],
      findings: [],
      report,
    });
    for (const listen of listeners) listen(seen);
  };
  const warn = (message: string): void => emit({ type: 'warning', at: system.clock.now(), message });
  const begun = beginRun({ runId, input, options, redact: redactor.text, warn }, system);
  if (!begun.ok) {
    await view.end();
    return refuse(begun.error, system, options);
  }
  const { notices, journal, events, store, pending, earlier, changing } = begun.value;
  if (events !== undefined) listeners.push(events.emit);
  const name = title ?? command?.({}) ?? input.playbooks.map(({ path }) => basename(path)).join(' ');
  const recorder =
    store && createRecorder({ runId, command: name, options, store, journal, redact: redactor.text, warn }, system);
  if (recorder !== undefined) listeners.push(recorder.emit);
  for (const notice of notices) warn(notice);
  const remedies: string[] = [];
  let conclusion: Conclusion | undefined;
  let hasSucceeded = false;
  let unwritten: ReturnType<typeof writeReports> | undefined;
  const failedRepairs = createFailedRepairs(system);
  const gate = createGate({
    conclude: (found) => {
      conclusion = found;
    },
    ask: options.yes === true ? undefined : ask,
    given: optionsForOperation(given),
    paint: painter(false, { ...system.err, redact: redactor.text }),
    failedRepairs,
    onAdmit: recorder?.admit,
    onRest: extras.onRest,
    explain: (lines) => remedies.push(...lines),
  });
  try {
    const { exitCode } = await run(
      {
        ...commonRunOptions({ runId, input, options, passwords: passwords.value, system, ask, warn }),
        readInventory: input.readInventory,
        bridged: input.bridged,
        ...(limit === undefined ? {} : { limit }),
        ...(options.limit === undefined ? {} : { limitText: options.limit }),
        emit,
        journal: recorder?.journal ?? journal,
        endingPlays: (states) => endingPlays(input, states, changing),
        pending,
        ...(earlier === undefined ? {} : { earlier }),
        locks: { who: ownName(), timeoutMs: (options.lockTimeout ?? 60) * 1000 },
        ...interruptsOf(system, view, stopsAtOnce),
        check: options.check === true,
        diff: options.diff === true,
        pendingCode: options.check === true && options.exitCode === true,
        deadline: options.deadline?.at,
        fuse: options.fuse,
        tags: { only: options.tags ?? [], skip: options.skipTags ?? [] },
        ...(options.startAtTask === undefined ? {} : { startAtTask: options.startAtTask }),
        forceHandlers: options.forceHandlers === true,
        allowNoHosts: options.allowNoHosts === true,
        hidesResults: options.json !== true && ownView === undefined && (options.verbose ?? 0) === 0,
        verbosity: options.verbose ?? 0,
      },
      gate,
      recorder?.end,
    );
    if (exitCode === exitCodes.failed || exitCode === exitCodes.refused) failedRepairs.fail('midway');
    hasSucceeded = exitCode === exitCodes.ok && options.check !== true;
    unwritten = writeReports(files);
    return exitCode === exitCodes.ok && unwritten.length > 0 ? exitCodes.failed : exitCode;
  } catch (error) {
    const { text, code } = unexpected(error, exitCodes.failed);
    system.err.write(redactor.text(text));
    return code;
  } finally {
    recorder?.close();
    events?.flush();
    await view.end();
    if (hasSucceeded) {
      const next = (await afterwards?.(input)) ?? conclusion?.next;
      const lines = [conclusion?.state ?? [], next === undefined ? [] : `Next: ${nextCommand(next, given)}`].flat();
      if (phases) for (const line of lines) system.out.write(`${redactor.text(line)}\n`);
    }
    for (const line of remedies) system.err.write(`${redactor.text(line)}\n`);
    unwritten ??= writeReports(files);
    if (unwritten.length > 0) printProblems(unwritten, system, options);
  }
}
