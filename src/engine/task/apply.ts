import { bytesOf, textOf } from '../../core/bytes.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { compileChange, compileFlush } from '../../host/apply.ts';
import { ownExit } from '../../host/exit-meaning.ts';
import { addMarks, type Mark } from '../../host/handler-marks.ts';
import type { Change, ChangeOutcome, Content } from '../../host/change.ts';
import { sizeOf } from '../../host/content.ts';
import { describeChange } from '../../host/describe.ts';
import { holderScript } from '../../host/package-lock.ts';
import { quoteAll } from '../../host/quote.ts';
import type { Session } from '../../host/session.ts';
import { scaledChange } from '../../host/time-limits.ts';
import type { HostLock } from '../connection/locks.ts';
import type { Shell } from '../connection/shell.ts';
import { stopped } from '../connection/sleep.ts';
import { entryName } from '../../project/playbook/select.ts';
import { keepWhatIsReplaced, noteOutcomes } from './rollback.ts';
import type { Call } from './call.ts';
import { withOutputLimit } from './output-limit.ts';
import { rebootHost } from './reboot.ts';

export interface Work {
  readonly call: Call;
  readonly changes: readonly Change[];
}

/** One of the changes to apply. */
interface Applying {
  readonly call: Call;
  readonly change: Change;
  /** True for the first change of its call. */
  readonly first: boolean;
  /** True for the last change of its call. */
  readonly last: boolean;
}

/**
 * Takes the lock of the host, writes the intent to the journal, uploads large files, then sends all changes in one round
 * trip. Returns the outcomes per call, in order.
 */
export async function applyChanges(
  work: readonly Work[],
  shell: Shell,
): Promise<Result<readonly (readonly ChangeOutcome[])[], Failure>> {
  const all = work.flatMap(({ call, changes }) =>
    changes.map(
      (change, index): Applying => ({
        call,
        change: scaledChange(change, shell.timeoutFactor),
        first: index === 0,
        last: index === changes.length - 1,
      }),
    ),
  );
  const [first] = all;
  if (first === undefined) return ok(work.map(() => []));
  if (shell.signal.aborted) return err(stopped);
  const session = await shell.session();
  if (!session.ok) return session;
  const lock = await shell.lock(session.value, entryName(first.call.task));
  // Take the lock before writing the intent: if the lock is refused, the changes have not begun.
  const taken = lock === undefined ? ok('at-once') : await lock.take();
  if (!taken.ok) return taken;
  if (taken.value === 'waited')
    return ok(work.map(({ changes }) => changes.map(() => ({ status: 'stale', message: 'another run had the host' }))));
  const marks = await shell.intend(
    all.map(({ call, change }) => ({ call, summary: describeChange(change), quiet: change.quiet === true })),
  );
  if (shell.signal.aborted) {
    shell.withdraw?.(all.filter((one) => one.first).map(({ call }) => call));
    return err(stopped);
  }
  const keptBefore = shell.kept?.length ?? 0;
  const changes = all.map(({ change }) => change);
  const saved = await keepWhatIsReplaced(changes, shell);
  if (!saved.ok) return saved;
  const reboot = changes.find((change) => change.kind === 'reboot');
  if (reboot !== undefined) {
    const outcome = await rebootHost(reboot, shell);
    if (outcome.ok && outcome.value.status === 'done') await renewLock(shell, entryName(first.call.task));
    return outcome.ok ? ok(work.map((one) => one.changes.map(() => outcome.value))) : outcome;
  }
  await reportPackageLock(changes, session.value, shell);
  const uploads = new Map<string, string>();
  const uploaded = await upload(changes, uploads, shell);
  const sent = all.map((one, index) => ({
    ...one,
    change: (uploaded.ok ? uploaded.value[index] : undefined) ?? one.change,
  }));
  const outcomes = uploaded.ok ? await send(sent, { marks, uploads, lock }, session.value, shell) : uploaded;
  if (uploads.size > 0) await removeUploads(uploads, outcomes, session.value);
  if (!outcomes.ok) return outcomes;
  noteOutcomes(shell, keptBefore, outcomes.value);
  if (shell.signal.aborted)
    shell.withdraw?.(
      all.filter((one, index) => one.first && outcomes.value[index]?.status === 'skipped').map(({ call }) => call),
    );
  let at = 0;
  return ok(
    work.map((one) => {
      const own = outcomes.value.slice(at, at + one.changes.length);
      at += one.changes.length;
      return own;
    }),
  );
}

/** Moves the lock to the shell of the new boot. Otherwise it would lapse while the run works on other hosts. */
async function renewLock(shell: Shell, task: string): Promise<void> {
  const session = await shell.session();
  const lock = session.ok ? await shell.lock(session.value, task) : undefined;
  if (!session.ok || lock === undefined) return;
  const results = await session.value.run([lock.confirm()], { signal: shell.halt });
  // The next change reports a lock that was lost.
  if (results.ok) lock.check(results.value[0]);
}

/** A change waits on the host and cannot report from there, so this asks beforehand what it will wait for. */
async function reportPackageLock(changes: readonly Change[], session: Session, shell: Shell): Promise<void> {
  const [seconds] = changes.flatMap(flatten).flatMap((one) => (one.kind === 'run' ? (one.lockSeconds ?? []) : []));
  if (seconds === undefined) return;
  const results = await session.run([{ script: holderScript, fatal: false, timeoutMs: 30_000 }], {
    signal: shell.halt,
  });
  const [result] = results.ok ? results.value : [];
  const holder = result?.status === 'done' ? textOf(result.stdout).trim() : '';
  if (holder !== '') shell.warn(`Waiting up to ${seconds} s for the package manager: ${holder}`);
}

interface Sending {
  readonly marks: readonly Mark[];
  /** The paths of uploaded contents on the host, by SHA-256. */
  readonly uploads: ReadonlyMap<string, string>;
  readonly lock: HostLock | undefined;
}

/** Sends changes in one round trip. The host first confirms the lock and marks the handlers that may be notified. */
async function send(
  all: readonly Applying[],
  { marks, uploads, lock }: Sending,
  session: Session,
  shell: Shell,
): Promise<Result<readonly ChangeOutcome[], Failure>> {
  const lastToWrite = new Map(
    all.flatMap(({ change }, index) =>
      flatten(change).flatMap((one) => (one.kind === 'write-file' ? [[one.content.sha256, index] as const] : [])),
    ),
  );
  const compiled = all.map(({ call, change, first, last }, index) => {
    const one = compileChange(change, {
      env: call.environment,
      uploaded: (sha256) => uploads.get(sha256),
      takesUpload: change.kind === 'write-file' && lastToWrite.get(change.content.sha256) === index,
      id: `${shell.runId}-${shell.nextId()}`,
      flush: 'later',
    });
    const timeoutMs = call.timeoutMs ?? one.step.timeoutMs;
    // The other items of a loop are sent along, and run after a failure too.
    const mayFail = last && (call.ignoreErrors || call.item !== undefined);
    const fatal = !mayFail || mayBeStale(change);
    const allowed = mayFail && fatal ? { allowed: failures } : {};
    const { detach } = one.step;
    const reporting = detach === undefined ? {} : { detach: { ...detach, onWait: waitReporter(call, change, shell) } };
    return withOutputLimit(one, call, {
      ...one.step,
      fatal,
      isStopPoint: first,
      ...allowed,
      ...reporting,
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
    });
  });
  const flush = compileFlush(all.map(({ change }) => change));
  const confirm = lock === undefined ? [] : [lock.confirm()];
  const marking = marks.length === 0 || shell.marks === undefined ? [] : [addMarks(marks)];
  shell.marks?.added(session, shell.session, marks);
  const results = await session.run(
    [...confirm, ...marking, ...compiled.map((one) => one.step), ...(flush === undefined ? [] : [flush])],
    { signal: shell.halt, stop: shell.signal },
  );
  if (!results.ok) return results;
  const confirmed = lock?.check(results.value[0]) ?? ok(undefined);
  if (!confirmed.ok) return confirmed;
  const done = results.value.slice(confirm.length + marking.length);
  return ok(compiled.map((one, index) => one.decode(done[index] ?? { status: 'skipped' })));
}

const betweenWaitReportsMs = 15_000;

function waitReporter({ task, params, hidden }: Call, change: Change, shell: Shell): (lastError: string) => void {
  const report = reportingWaits(shell);
  return (lastError) =>
    report(hidden ? entryName(task) : (task.module.waitsFor?.(params, lastError) ?? describeChange(change)));
}

/** Reports a new message at once, and repeats the same one now and then. */
export function reportingWaits({ clock, waits }: Shell): (message: string) => void {
  const began = clock.monotonic();
  let last = { message: '', at: began };
  return (message) => {
    const at = clock.monotonic();
    if (message === last.message && at - last.at < betweenWaitReportsMs) return;
    last = { message, at };
    waits(message, Math.round((at - began) / 1000));
  };
}

/** The exit codes of an edit that failed, but was planned for the state that the host has. */
const failures = [0, 1, ownExit.invalid];

/**
 * Returns whether the host compares its state with that of the plan before it makes a change. If they differ, the call is
 * planned again, so the later calls must wait even if errors are ignored: they would run twice.
 */
function mayBeStale(change: Change): boolean {
  return change.guard !== undefined || (change.kind === 'transaction' && change.do.some(mayBeStale));
}

/** In bytes. The shell holds several copies of a script, and reads it slowly. */
const mostInScript = 1024 * 1024;

/**
 * Uploads large contents, each once, and adds their paths to `uploads`. Each upload has a path of its own, since several
 * hosts may delegate to the same one at once. /tmp is avoided, because it may be in memory. Returns the changes to send.
 */
async function upload(
  changes: readonly Change[],
  uploads: Map<string, string>,
  shell: Shell,
): Promise<Result<readonly Change[], Failure>> {
  const put = async (
    key: string,
    from: Uint8Array | { readonly localPath: string },
  ): Promise<Result<string, Failure>> => {
    const path = `/var/tmp/.hlb-${shell.runId}-${shell.nextId()}-${key.slice(0, 16)}`;
    const connection = await shell.connection();
    if (!connection.ok) return connection;
    uploads.set(key, path);
    const sent = await connection.value.upload(from, path, shell.halt, await shell.become());
    return sent.ok ? ok(path) : sent;
  };
  const isLarge = (content: Content): boolean => content.kind === 'handle' || sizeOf(content) > mostInScript;
  for (const change of changes.flatMap(flatten)) {
    if (change.kind !== 'write-file' || !isLarge(change.content) || uploads.has(change.content.sha256)) continue;
    const { content } = change;
    const sent = await put(content.sha256, content.kind === 'handle' ? content : content.bytes);
    if (!sent.ok) return sent;
  }
  const toSend = [...changes];
  for (const [index, change] of changes.entries()) {
    if (change.kind !== 'run' || change.stdin === undefined || change.stdin.length <= mostInScript) continue;
    const sent = await put(`stdin${index}`, bytesOf(change.stdin));
    if (!sent.ok) return sent;
    toSend[index] = { ...change, stdinPath: sent.value };
  }
  return ok(toSend);
}

/** Removes uploaded files, also after a failure. Does not connect again for it. */
async function removeUploads(
  uploads: ReadonlyMap<string, string>,
  outcomes: Result<unknown, Failure>,
  session: Session,
): Promise<void> {
  const isLost =
    !outcomes.ok && (outcomes.error.reason === 'connection-lost' || outcomes.error.reason === 'unreachable');
  if (!isLost) await session.run([{ script: `rm -f -- ${quoteAll([...uploads.values()])}`, fatal: false }]);
}

function flatten(change: Change): readonly Change[] {
  return change.kind === 'transaction' ? change.do.flatMap(flatten) : [change];
}
