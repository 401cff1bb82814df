import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { compileChange } from '../../host/apply.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import { describeChange } from '../../host/describe.ts';
import { keepingOf, keptFolder } from '../../host/keep.ts';
import type { Kept, Shell } from '../connection/shell.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/**
 * Copies what the changes will replace, if the rollout may have to undo them. Changes that cannot be undone are
 * recorded without a copy, to list them for the operator.
 */
export async function keepWhatIsReplaced(changes: readonly Change[], shell: Shell): Promise<Result<void, Failure>> {
  const { kept } = shell;
  if (kept === undefined) return ok(undefined);
  const found = changes.map((change) => {
    const place = `${shell.runId}/${shell.nextId()}`;
    return { change, keeping: keepingOf(change, place) };
  });
  const done = await send(
    found.flatMap(({ keeping }) => keeping?.keep ?? []),
    shell,
  );
  if (!done.ok) return done;
  // A rollback would take a file without a copy for a new one, and delete it.
  const failed = done.value.find(({ status }) => status !== 'done');
  if (failed !== undefined) {
    const message = `Cannot save a copy for the rollback, so the task has changed nothing: ${reasonOf(failed)}`;
    return err({
      reason: 'command-failed',
      message,
      retry: 'permanent',
      help: 'Check the free space and the permissions',
    });
  }
  for (const { change, keeping } of found) kept.push({ change, keeping, shell });
  return ok(undefined);
}

/** Records the outcomes of changes; `from` is the index of the first one in `kept`. */
export function noteOutcomes({ kept }: Shell, from: number, outcomes: readonly ChangeOutcome[]): void {
  for (const [index, { status }] of outcomes.entries()) {
    const one = kept?.[from + index];
    if (one !== undefined) kept?.splice(from + index, 1, { ...one, outcome: status });
  }
}

/**
 * Returns whether a change has an effect to undo. A change that did not begin has none. A failed transaction has undone
 * itself; undoing it again would undo earlier changes.
 */
function leftSomething({ change, outcome }: Kept): boolean {
  if (outcome === 'skipped' || outcome === 'stale') return false;
  return change.kind !== 'transaction' || outcome !== 'failed';
}

/**
 * Undoes the changes of a batch on a host, the latest first, and reports those that cannot be undone. Returns false if
 * restoring failed; the copies must then be kept.
 */
export async function rollBack(host: HostState, batch: BatchContext): Promise<boolean> {
  const { clock, emit } = batch.play.run.options;
  const kept = (host.kept ?? []).filter(leftSomething);
  if (kept.length === 0) return true;
  const again = kept.flatMap(({ keeping, shell }) => (keeping?.again ?? []).map((change) => ({ change, shell })));
  const back = kept
    .toReversed()
    .flatMap(({ keeping, shell }) => (keeping?.restore ?? []).map((change) => ({ change, shell })));
  const failed: string[] = [];
  for (const { change, shell } of [...back, ...again]) {
    const done = await send([change], shell);
    const [outcome] = done.ok ? done.value : [];
    if (!done.ok || outcome?.status !== 'done')
      failed.push(`${describeChange(change)} (${done.ok ? reasonOf(outcome) : done.error.message})`);
  }
  const left = kept.flatMap(({ change, keeping }) => (keeping === undefined ? [describeChange(change)] : []));
  const message = [
    `Rolled back on ${host.name}: ${kept.length - left.length} of ${kept.length} changes`,
    ...(left.length === 0 ? [] : [`cannot be taken back: ${left.join('; ')}`]),
    ...(failed.length === 0 ? [] : [`failed to take back: ${failed.join('; ')}`, keptText(kept)]),
  ].join('; ');
  emit({ type: 'warning', at: clock.now(), message });
  return failed.length === 0;
}

function keptText(kept: readonly Kept[]): string {
  const places = new Set(kept.map(({ shell }) => `kept/${shell.runId}`));
  return `what it replaced is kept under ${[...places].join(', ')} in /var/lib/hlb, or in ~/.hlb without root`;
}

/** Reports that the unverified changes of a batch are not undone, and where the copies are. */
export function leaveKept(host: HostState, why: string, batch: BatchContext): void {
  const { clock, emit } = batch.play.run.options;
  const kept = host.kept ?? [];
  if (kept.length === 0) return;
  emit({
    type: 'warning',
    at: clock.now(),
    message: `Not taken back on ${host.name}, ${why}: ${keptText(kept)}`,
  });
}

/** Deletes the copies of a verified batch. */
export async function forgetKept(kept: readonly Kept[]): Promise<void> {
  for (const shell of new Set(kept.map((one) => one.shell))) {
    const session = await shell.session();
    // If the host is unreachable, the copies remain. They do no harm, since the next run uses another folder.
    if (session.ok) await session.value.run([{ script: `${keptFolder}; rm -rf "$kept"/${shell.runId}`, fatal: false }]);
  }
}

async function send(changes: readonly Change[], shell: Shell): Promise<Result<readonly ChangeOutcome[], Failure>> {
  if (changes.length === 0) return ok([]);
  const compiled = changes.map((change) =>
    compileChange(change, { env: {}, uploaded: () => '', id: `${shell.runId}-${shell.nextId()}`, flush: 'later' }),
  );
  const session = await shell.session();
  if (!session.ok) return session;
  const lock = await shell.lock(session.value, 'rollback');
  const confirm = lock === undefined ? [] : [lock.confirm()];
  const results = await session.value.run([...confirm, ...compiled.map((one) => one.step)], { signal: shell.halt });
  if (!results.ok) return results;
  const confirmed = lock?.check(results.value[0]) ?? ok(undefined);
  if (!confirmed.ok) return confirmed;
  const done = results.value.slice(confirm.length);
  return ok(compiled.map((one, index) => one.decode(done[index] ?? { status: 'skipped' })));
}

function reasonOf(outcome: ChangeOutcome | undefined): string {
  return outcome?.status === 'failed' ? outcome.stderr.trim() || `exit code ${outcome.code}` : 'not done';
}
