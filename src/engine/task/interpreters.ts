import { err, ok } from '../../core/result.ts';
import type { Value } from '../../core/value.ts';
import { OMIT } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { isLocalhost } from '../../project/inventory/address.ts';
import type { Bridged, BridgedContext } from '../../modules/contract/define.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { valueOf } from '../../language/vars/value-of.ts';
import type { BatchContext } from '../context.ts';
import { settle } from '../controller/ask.ts';
import type { HostState } from '../host-state.ts';
import { scopeOfTask } from '../variables/variables.ts';
import type { Evaluated } from './keyword.ts';

interface Place {
  readonly host: HostState;
  readonly delegate: string | undefined;
  readonly batch: BatchContext;
  /** The variables of a loop's item. */
  readonly extra?: ReadonlyMap<string, Value> | undefined;
}

/** Reads the variables that name the interpreters of a bridged module. As for its connection, a delegate has its own. */
export async function interpretersOf(
  { interpreterVariable, controllerPython }: Bridged,
  task: Task,
  { host, delegate, batch, extra }: Place,
): Promise<Evaluated<Pick<BridgedContext, 'python' | 'interpreter'>>> {
  const { run } = batch.play;
  const worksOn = delegate === undefined ? host : run.host(delegate);
  const { env, answers } = scopeOfTask(batch, worksOn, task, extra);
  const read = async (name: string | undefined): Promise<Evaluated<string | undefined>> => {
    if (name === undefined || env.resolve(name) === undefined) return ok(undefined);
    const outcome = await settle(() => valueOf(name, env) ?? { kind: 'value', value: null }, answers);
    if (outcome.kind === 'failed') return err(outcome.error);
    const text = outcome.value === null || outcome.value === OMIT ? '' : toText(outcome.value);
    return ok(/^(auto(_legacy)?(_silent)?)?$/.test(text) ? undefined : text);
  };
  const python = await read('ansible_python_interpreter');
  if (!python.ok) return python;
  const interpreter = await read(interpreterVariable);
  if (!interpreter.ok) return interpreter;
  const isImplicit = isLocalhost(worksOn.name) && !run.inventory.hosts.has(worksOn.name);
  return ok({ python: python.value ?? (isImplicit ? controllerPython : undefined), interpreter: interpreter.value });
}
