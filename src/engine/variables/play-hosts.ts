import { createMemo, perObject } from '../../core/memo.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/** Returns `ansible_play_hosts_all`. */
export const allPlayHosts = hostList(({ play }) => ({ hosts: play.named, added: play.added }));

/** Returns `ansible_play_hosts`. */
export const playHosts = hostList((batch) => ({
  hosts: batch.play.named,
  without: unlisted(batch.play.named, batch),
  added: batch.play.added,
}));

/** Returns `ansible_play_batch`. */
export const batchHosts = hostList((batch) => ({ hosts: batch.hosts, without: unlisted(batch.hosts, batch) }));

interface Members {
  readonly hosts: readonly HostState[];
  readonly without?: readonly HostState[];
  /** The names that add_host appended. It never removes one. */
  readonly added?: ReadonlySet<string>;
}

/** The list stays the same object until its members change, so that hosts can share the templates that read it. */
function hostList(membersOf: (batch: BatchContext) => Members): (batch: BatchContext) => readonly string[] {
  const last = createMemo<readonly string[]>();
  return (batch) => {
    const { hosts, without = [], added } = membersOf(batch);
    return last(hosts, [added?.size, ...without], () => {
      const excluded = new Set(without);
      return [...hosts.filter((host) => !excluded.has(host)).map((host) => host.name), ...(added ?? [])];
    });
  };
}

const hostsIn = perObject((batch: BatchContext) => new Set(batch.hosts));

/** Ansible forgets at the end of a batch which hosts `meta` has ended, and in a batch lists all but those of `end_host`. */
function unlisted(hosts: readonly HostState[], batch: BatchContext): readonly HostState[] {
  return hosts.filter((host) => {
    const { stopped } = host;
    return (
      stopped !== undefined && (stopped.kind !== 'ended' || (stopped.scope === 'host' && hostsIn(batch).has(host)))
    );
  });
}
