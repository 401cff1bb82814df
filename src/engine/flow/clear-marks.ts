import type { RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/** Removes the marks on hosts of handlers that have run, or that nothing has notified after all. */
export async function clearMarks({ options, locks }: RunContext, hosts: readonly HostState[]): Promise<void> {
  if ((options.halt ?? options.signal).aborted || locks === undefined) return;
  const marked = hosts.filter(({ marks }) => marks.exist());
  if (marked.length === 0) return;
  const pending = options.journal.pending();
  await Promise.all(
    marked.map(({ name, marks, pending: found }) =>
      marks.clear(
        new Set([...pending.filter(({ host }) => host === name), ...found].map(({ key }) => key)),
        (session) => locks.of(name, session, 'the end of the run').confirm(),
      ),
    ),
  );
}
