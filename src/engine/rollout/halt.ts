import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/** Ends the run for these hosts and prevents further plays. */
export function halt(why: 'refused' | 'failed' | 'paused', hosts: readonly HostState[], batch: BatchContext): void {
  batch.play.run.halted ??= why;
  for (const host of hosts) host.stopped ??= { kind: 'ended', scope: 'play' };
}
