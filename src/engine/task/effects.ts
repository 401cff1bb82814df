import { resolve } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result, unreachable } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import { addHost, addToGroup } from '../../project/inventory/change.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import type { Shell } from '../connection/shell.ts';
import { sleepUnlessAborted, stopped } from '../connection/sleep.ts';
import type { BatchContext, RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { knownAll } from '../variables/variables.ts';
import { includedVariables } from '../controller/vars-file.ts';
import { updateRecord } from './local-records.ts';
import { saveFile } from './save-file.ts';
import { tryKey } from './try-key.ts';
import { mirrorHere } from './mirror-here.ts';

/** The host of the task, and the hosts that receive its facts. */
export interface Subjects {
  readonly host: HostState;
  readonly factsOf: readonly HostState[];
}

/**
 * Carries out an effect that a module requests from the controller. Returns fields for the result, such as the
 * operator's input.
 */
export async function carryOut(
  effect: Effect,
  { host, factsOf }: Subjects,
  batch: BatchContext,
  shell: Shell,
): Promise<Result<DataObject, Failure>> {
  const { run } = batch.play;
  const { clock, controller, signal } = run.options;
  switch (effect.kind) {
    case 'set-facts':
      if (effect.as === 'include_vars') run.includedVars.add(includedVariables(effect.facts));
      for (const one of factsOf) setFacts(effect, one);
      return ok({});
    case 'add-host': {
      const vars = new Map(knownAll(effect.vars, 'inventory-host', 'add_host'));
      const { named, added } = batch.play;
      const isNew = !run.inventory.hosts.has(effect.name) && !named.some((one) => one.name === effect.name);
      if (isNew) added.add(effect.name);
      return changeInventory(run, (inventory) => addHost(inventory, effect.name, effect.groups, vars));
    }
    case 'group-by':
      return changeInventory(run, (inventory) => addToGroup(inventory, host.name, effect.key, effect.parents));
    case 'begin-step':
      return beginStep(run, effect.version, batch.play.play.at.source.path);
    case 'recap':
      run.workloads = effect.workloads;
      return ok({});
    case 'pause':
      if (effect.prompt !== undefined) {
        const answer = await controller.prompt(effect.prompt, effect.echo);
        return ok({ user_input: answer ?? '' });
      }
      await sleepUnlessAborted(clock, effect.ms ?? 0, signal);
      return ok({});
    case 'await-connection':
      return awaitConnection(effect, shell);
    case 'await-silence':
      return awaitSilence(effect, shell);
    case 'mirror-here':
      return mirrorHere(effect, resolve(batch.play.play.baseDir, withHome(controller.home, effect.dest)), (file) =>
        saveFile(file, file.localPath, shell),
      ).finally(run.inputs.forget);
    case 'save-file':
      return saveFile(effect, resolve(batch.play.play.baseDir, effect.localPath), shell).finally(run.inputs.forget);
    case 'try-key':
      return tryKey(effect, run.inputs);
    case 'append-text':
    case 'retain-backups':
      return updateRecord(effect, (path) => resolve(batch.play.play.baseDir, path)).finally(run.inputs.forget);
    default:
      return unreachable(effect);
  }
}

function changeInventory(run: RunContext, change: (inventory: Inventory) => Inventory): Result<DataObject, Failure> {
  run.inventoryChanges.push(change);
  run.inventory = change(run.inventory);
  return ok({});
}

function beginStep(run: RunContext, version: string, playbook: string): Result<DataObject, Failure> {
  if (run.finishedSteps.has(version)) {
    const message = `The step to ${version} has ended, and is still due`;
    return err({
      reason: 'module-refused',
      message,
      retry: 'permanent',
      help: '"hlb plan" lists the nodes that lack it',
    });
  }
  run.step = {
    version,
    playbook,
    settings: new Map(knownAll({ kubernetes_version: version }, 'extra', 'upgrade_step')),
  };
  // What was computed from the inventory is computed again.
  run.inventory = { ...run.inventory };
  return ok({});
}

function setFacts({ facts, as }: Of<'set-facts'>, host: HostState): void {
  if (as === 'include_vars') {
    for (const [name, variable] of includedVariables(facts)) host.includeVars.set(name, variable);
    return;
  }
  if (as === 'facts') {
    for (const [name, variable] of knownAll(facts, 'fact', 'facts'))
      host.facts.set(`ansible_${name.replace(/^ansible_/, '')}`, variable);
    return;
  }
  if (as === 'named_facts') {
    for (const [name, variable] of knownAll(facts, 'fact', 'facts')) host.facts.set(name, variable);
    return;
  }
  for (const [name, variable] of knownAll(facts, 'set-fact', 'set_fact')) host.setFacts.set(name, variable);
}

type Of<Kind extends Effect['kind']> = Extract<Effect, { kind: Kind }>;

/** Waits until the host answers. Opens a new connection for each attempt, since an existing one may be dead. */
async function awaitConnection(effect: Of<'await-connection'>, shell: Shell): Promise<Result<DataObject, Failure>> {
  const { clock, signal } = shell;
  const began = clock.monotonic();
  await sleepUnlessAborted(clock, effect.delayMs, signal);
  for (;;) {
    await shell.drop();
    const session = await shell.session();
    const answered = session.ok ? await session.value.run([{ script: ':', fatal: true }], { signal }) : session;
    const elapsed = clock.monotonic() - began;
    if (answered.ok) return ok({ elapsed: Math.round(elapsed / 1000) });
    if (elapsed + effect.intervalMs > effect.timeoutMs) return answered;
    if (!(await sleepUnlessAborted(clock, effect.intervalMs, signal))) return answered;
  }
}

/** Waits until the host takes no new connection. A rejected login does not count: the machine still runs then. */
async function awaitSilence({ timeoutMs }: Of<'await-silence'>, shell: Shell): Promise<Result<DataObject, Failure>> {
  const { clock, signal } = shell;
  const deadline = clock.monotonic() + timeoutMs;
  while (clock.monotonic() < deadline) {
    await shell.drop();
    if (!(await sleepUnlessAborted(clock, 1000, signal))) return err(stopped);
    const session = await shell.session();
    if (!session.ok && session.error.reason !== 'auth-failed') return ok({});
  }
  const message = `Expected the machine to be off after ${timeoutMs / 1000} s, but it still answers`;
  return err({ reason: 'module-refused', message, retry: 'permanent', help: 'See "systemctl list-jobs" there' });
}
