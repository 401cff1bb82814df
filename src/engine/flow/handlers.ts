import type { Handler } from '../../project/playbook/tree.ts';
import type { BatchContext, Inside, RunEntries } from '../context.ts';
import { type HostState, isActive, isOut } from '../host-state.ts';
import { handlersOf } from '../play/handler-names.ts';
import { recall, takeUpPending } from '../play/notifications.ts';
import { runInclude } from './include.ts';
import { runGroup } from './run-group.ts';

/**
 * Runs the notified handlers in the order of their definition, as Ansible does. A handler notified by another one runs
 * in the same flush if it is defined later, otherwise in the next flush.
 */
export async function flushHandlers(
  batch: BatchContext,
  hosts: readonly HostState[],
  inside: Inside,
  runEntries: RunEntries,
): Promise<void> {
  const mayRun = (host: HostState): boolean =>
    isActive(host) || (batch.play.settings.forceHandlers && host.stopped?.kind === 'failed');
  const insideHandler: Inside = { ...inside, handler: true };
  const { clock, journal, signal } = batch.play.run.options;
  for (const host of hosts) {
    if (!mayRun(host)) continue;
    await recall(host, batch);
    // Pending handlers of earlier runs that an include has defined since the play began.
    takeUpPending(host, batch.play);
  }
  for (const due of handlersOf(batch.play)) {
    if (signal.aborted) return;
    const notified = hosts.filter((host) => mayRun(host) && isNotified(host, due));
    if (notified.length === 0) continue;
    const stops = new Map(notified.map((host) => [host, host.stopped]));
    for (const host of notified) host.stopped = undefined;
    if (due.kind === 'include') await runInclude(due, notified, batch, insideHandler, runEntries);
    else await runGroup([due], notified, batch, insideHandler, () => 'handler');
    const key = batch.play.run.handlerKey(due);
    for (const host of notified) {
      // A handler that failed or may not have run stays pending for the next run.
      if (!isOut(host) && !signal.aborted) journal.write([{ kind: 'handled', at: clock.now(), host: host.name, key }]);
      // `force_handlers` is for hosts that failed before: one that fails in a handler runs no other.
      if (batch.play.settings.forceHandlers && host.stopped !== undefined) {
        host.notified.clear();
        host.maybeNotified.clear();
      }
      host.stopped ??= stops.get(host);
      host.maybeNotified.delete(due.id);
    }
  }
}

/**
 * Returns whether a handler must run, and clears its notification. A certain notification also clears a possible one.
 */
function isNotified(host: HostState, { id }: Handler): boolean {
  const isCertain = host.notified.delete(id);
  if (isCertain) host.maybeNotified.delete(id);
  return isCertain || host.maybeNotified.has(id);
}
