import type { Block, Entry, Task } from '../../project/playbook/tree.ts';
import type { BatchContext, Inside, RunContext } from '../context.ts';
import { type HostState, isActive } from '../host-state.ts';
import { isRepeated, passesOver } from '../play/role-once.ts';
import { selects } from '../play/selection.ts';
import { runRollingBlock } from '../rollout/rollout.ts';
import { type Grouping, groupEntries, type Unit } from '../task/fuse.ts';
import { flushHandlers } from './handlers.ts';
import { runInclude } from './include.ts';
import { runMeta } from './meta.ts';
import { runGroup } from './run-group.ts';

/**
 * Runs entries on hosts. As in Ansible's `linear` strategy, each unit finishes on all hosts before the next one starts.
 */
export async function runEntries(
  entries: readonly Entry[],
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
): Promise<void> {
  const { run, reads } = batch.play;
  const grouping: Grouping = {
    fuse: run.options.fuse && batch.play.play.maxFailPercentage === undefined,
    selected: (task) => selects(batch.play, task),
    reads,
    isRepeated: (role) => isRepeated(batch.play.roleUses, role),
  };
  for (const unit of unitsOf(entries, grouping, run)) {
    const active = hosts.filter(isActive);
    if (active.length === 0 || run.options.signal.aborted) return;
    switch (unit.kind) {
      case 'group':
        await runTasks(unit.tasks, active, batch, inside);
        break;
      case 'include': {
        const some = active.filter((host) => !passesOver(host, unit.include.role));
        if (some.length > 0) await runInclude(unit.include, some, batch, inside, runEntries);
        break;
      }
      case 'block':
        await (unit.block.rolling === undefined
          ? runBlock(unit.block, active, batch, inside)
          : runRollingBlock(unit.block, active, batch, inside, runBlock, flush));
    }
  }
}

/** Yields the units in turn. A group is split again if `include_vars` has meanwhile defined what its tasks may read. */
function* unitsOf(entries: readonly Entry[], grouping: Grouping, { includedVars }: RunContext): Generator<Unit> {
  const included = includedVars.size;
  for (const unit of groupEntries(entries, grouping))
    yield* unit.kind === 'group' && includedVars.size !== included ? groupEntries(unit.tasks, grouping) : [unit];
}

/** Runs a group on the hosts that do not skip its roles. */
async function runTasks(
  tasks: readonly [Task, ...Task[]],
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
): Promise<void> {
  const [first] = tasks;
  const isWhole = !tasks.some(({ role }) => hosts.some((host) => passesOver(host, role)));
  const next = isWhole ? -1 : tasks.findIndex((task) => task.role !== first.role);
  const together: [Task, ...Task[]] = [first, ...tasks.slice(1, next === -1 ? undefined : next)];
  const some = hosts.filter((host) => isActive(host) && !passesOver(host, first.role));
  if (some.length > 0) {
    if (first.module.name === 'meta')
      await runMeta(first, some, batch, inside, (of, ready) => flush(of, ready, inside));
    else await runGroup(together, some, batch, inside);
  }
  const [second, ...others] = next === -1 ? [] : tasks.slice(next);
  if (second !== undefined) await runTasks([second, ...others], hosts, batch, inside);
}

/** Runs the handlers that were notified. A rescue around the place where they run is also for them. */
export function flush(batch: BatchContext, hosts: readonly HostState[], inside: Inside): Promise<void> {
  return flushHandlers(batch, hosts, inside, runEntries);
}

/**
 * Runs a block. Its rescue runs on the hosts that failed in it, its always section on all hosts. A failure without
 * rescue remains after the always section.
 */
export async function runBlock(
  block: Block,
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
): Promise<void> {
  const hasRescue = block.rescue.length > 0;
  const hasAlways = block.always.length > 0;
  await runEntries(block.entries, hosts, batch, {
    ...inside,
    rescuable: inside.rescuable || hasRescue,
    more: inside.more || hasRescue || hasAlways,
  });
  if (hasRescue) {
    const failed = hosts.filter((host) => release(host));
    await runEntries(block.rescue, failed, batch, { ...inside, more: inside.more || hasAlways });
  }
  if (hasAlways) await runAlways(block, hosts, batch, inside);
  // After a rollout inside the block was stopped, a rescue must not continue the play.
  if (batch.play.run.halted !== undefined) for (const host of hosts) host.stopped ??= { kind: 'ended', scope: 'play' };
}

async function runAlways(
  block: Block,
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
): Promise<void> {
  const before = hosts.map((host) => ({ host, stopped: host.stopped, timesForgiven: host.timesForgiven }));
  for (const host of hosts) release(host);
  await runEntries(block.always, hosts, batch, inside);
  for (const { host, stopped, timesForgiven } of before) {
    if (stopped?.kind === 'failed' && host.timesForgiven === timesForgiven) host.stopped ??= stopped;
  }
}

/** Makes a failed host active again, and stores the failure for `ansible_failed_task`. */
function release(host: HostState): boolean {
  if (host.stopped?.kind !== 'failed') return false;
  const { task, name, result } = host.stopped;
  host.failedTask = { task, name, result };
  host.stopped = undefined;
  return true;
}
