import { formatDiagnostics } from '../../core/diagnostic-text.ts';
import { type DataObject, toData } from '../../core/value.ts';
import type { IncludedTasks } from '../../project/playbook/load-include.ts';
import type { Include, Role } from '../../project/playbook/tree.ts';
import type { BatchContext, Inside, RunEntries } from '../context.ts';
import { reportFailure, reportIncluded, reportSkipped, reportUnknown, startTask } from '../events/emit.ts';
import type { Uncertainty, HostState } from '../host-state.ts';
import { noteRoles } from '../play/role-once.ts';
import { refused } from '../failures.ts';
import { flag } from '../task/keyword.ts';
import { markHostUncertain } from '../task/uncertain.ts';
import { scopeOfTask } from '../variables/variables.ts';
import { loadIncluded, type Wanted, wantedBy, withVars } from '../play/included.ts';

/** A dynamic include that is running. */
interface Including {
  readonly include: Include;
  readonly taskId: string;
  readonly batch: BatchContext;
  readonly inside: Inside;
  /** Check mode: the hosts on which it is unknown whether the include runs. */
  readonly uncertain: Map<HostState, Uncertainty>;
}

/** Evaluates a dynamic include on each host, then runs each distinct file or role on the hosts that include it. */
export async function runInclude(
  include: Include,
  active: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
  runEntries: RunEntries,
): Promise<void> {
  const hosts = await includers(include, active, batch);
  if (hosts.length === 0) return;
  const taskId = batch.play.run.nextId('task');
  const names = hosts.map((host) => host.name);
  startTask(include, taskId, 'include', batch, hosts[0], names);
  const including: Including = { include, taskId, batch, inside, uncertain: new Map() };
  const { uncertain } = including;
  // Load everything before any of it runs, since it may change what the other files and roles are.
  const loaded = (await wantedByAll(hosts, including)).flatMap((one) => load(one, including));
  for (const { entries, handlers, roles, role, isPublic, hosts: some } of loaded) {
    batch.play.dynamicHandlers.push(...handlers);
    noteRoles(batch.play.roleUses, entries);
    if (role !== undefined) batch.play.includedRoles.push(role);
    batch.play.publicRoles.push(...roles, ...(role !== undefined && isPublic ? [role] : []));
    const included = some.filter((host) => host.stopped === undefined);
    for (const host of included) host.uncertain ??= uncertain.get(host);
    await runEntries(entries, included, batch, inside);
    for (const host of included) if (host.uncertain === uncertain.get(host)) host.uncertain = undefined;
  }
}

/** Evaluates the include on each host, and reports the result there. Returns each distinct file or role once. */
async function wantedByAll(hosts: readonly HostState[], including: Including): Promise<readonly Wanted[]> {
  const { include, taskId, batch, inside, uncertain } = including;
  const all: (Wanted & { readonly key: string })[] = [];
  for (const host of hosts) {
    const found = await wantedBy(include, host, batch);
    if (found.kind === 'skipped') reportSkipped(batch, taskId, host, found.note);
    else if (found.kind === 'failed') reportFailure(batch, taskId, include, host, found.failure, inside);
    else if (found.kind === 'unknown') {
      markHostUncertain(host, found.note, 'run-end');
      reportUnknown(batch, taskId, host, found.note);
    } else {
      for (const one of found.wanted) {
        const { target, from, isPublic, vars } = one;
        const key = JSON.stringify([target, from, isPublic, vars === undefined ? null : toData(vars)]);
        // If a loop on one host includes the same file twice, it runs twice.
        const before = all.find((earlier) => earlier.key === key && earlier.hosts.at(-1) !== host);
        if (before !== undefined) before.hosts.push(host);
        else all.push({ ...one, key, include: withVars(include, vars), hosts: [host] });
      }
      const result: DataObject = { changed: false, include: found.wanted.map((one) => one.target) };
      if (found.uncertain === undefined) reportIncluded(batch, taskId, host, result);
      else {
        uncertain.set(host, { because: found.uncertain, until: 'play-end' });
        reportUnknown(batch, taskId, host, found.uncertain);
      }
    }
  }
  return all;
}

type Brought = IncludedTasks & Pick<Wanted, 'isPublic' | 'hosts'> & { readonly role?: Role };

/** Loads a file or role. If it cannot be loaded, the include fails on the hosts that want it. */
function load(one: Wanted, { include, taskId, batch, inside, uncertain }: Including): readonly Brought[] {
  const loaded = loadIncluded(one, batch);
  // In check mode, hosts that may not include it at all were already reported as unknown.
  const certain = one.hosts.filter((host) => !uncertain.has(host));
  if (loaded.ok) {
    // As in Ansible, each included file or role counts, not the task.
    for (const host of certain) host.counts.ok += 1;
    return [{ ...loaded.value, isPublic: one.isPublic, hosts: one.hosts }];
  }
  const message = `Cannot include "${one.target}":\n${formatDiagnostics(loaded.diagnostics, 'text', { color: false })}`;
  for (const host of certain) reportFailure(batch, taskId, include, host, refused(message, include.at), inside);
  return [];
}

/** With `run_once` the first host alone includes, and what it includes runs there alone. */
async function includers(
  include: Include,
  hosts: readonly HostState[],
  batch: BatchContext,
): Promise<readonly HostState[]> {
  const [first] = hosts;
  if (first === undefined || include.keywords.runOnce === undefined) return hosts;
  const { env, answers } = scopeOfTask(batch, first, include);
  const once = await flag(include.keywords.runOnce, env, answers, false);
  return once.ok && once.value ? [first] : hosts;
}
