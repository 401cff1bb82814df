import { createHash } from 'node:crypto';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Failure } from '../../core/failure.ts';
import { err, messageOf, ok, type Result, unreachable } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import { quote } from '../../host/quote.ts';
import { addHost, addToGroup } from '../../inventory/change.ts';
import type { Inventory } from '../../inventory/model.ts';
import type { Effect } from '../../module/effect.ts';
import type { Shell } from '../connection/shell.ts';
import { sleepUnlessAborted } from '../connection/sleep.ts';
import type { BatchContext, RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { knownAll } from '../variables/variables.ts';
import { includedVariables } from '../controller/vars-file.ts';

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
    case 'pause':
      if (effect.prompt !== undefined) {
        const answer = await controller.prompt(effect.prompt, effect.echo);
        return ok({ user_input: answer ?? '' });
      }
      await sleepUnlessAborted(clock, effect.ms ?? 0, signal);
      return ok({});
    case 'await-connection':
      return awaitConnection(effect, shell);
    case 'save-file':
      return saveFile(effect, resolve(batch.play.play.baseDir, effect.localPath), shell).finally(run.inputs.forget);
    default:
      return unreachable(effect);
  }
}

function changeInventory(run: RunContext, change: (inventory: Inventory) => Inventory): Result<DataObject, Failure> {
  run.inventoryChanges.push(change);
  run.inventory = change(run.inventory);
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

/** Saves a file of the host on the controller. Does nothing if the local file already has the same content. */
async function saveFile(effect: Of<'save-file'>, path: string, shell: Shell): Promise<Result<DataObject, Failure>> {
  const old = await readFile(path).catch(() => undefined);
  if (old !== undefined && sha256(old) === effect.sha256) return ok({ dest: path, changed: false });
  const bytes = await readRemote(effect.remotePath, shell);
  if (!bytes.ok) return bytes;
  if (effect.mayChange !== true && sha256(bytes.value) !== effect.sha256) {
    const message = `"${effect.remotePath}" changed while it was fetched`;
    return err({ reason: 'stale', message, retry: 'transient', help: 'Set "validate_checksum: false" to accept that' });
  }
  // Several hosts may save to the same path at once.
  const temporary = `${path}.hlb-${shell.runId}-${shell.nextId()}`;
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(temporary, bytes.value);
    await rename(temporary, path);
    return ok({ dest: path, changed: true });
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined);
    const message = `Cannot save "${path}" on the controller: ${messageOf(error)}`;
    return err({ reason: 'module-refused', message, retry: 'permanent' });
  }
}

function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}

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

/** Reads a file as the task's user, who may have more permissions than the user of the connection. */
async function readRemote(path: string, shell: Shell): Promise<Result<Uint8Array, Failure>> {
  const session = await shell.session();
  if (!session.ok) return session;
  const results = await session.value.run([{ script: `cat -- ${quote(path)}`, fatal: true }], { signal: shell.signal });
  if (!results.ok) return results;
  const [result] = results.value;
  if (result?.status === 'done' && result.code === 0) return ok(result.stdout);
  return err({ reason: 'command-failed', message: `Cannot read "${path}" on the host`, retry: 'permanent' });
}
