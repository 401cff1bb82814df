import { isMapping, type Value } from '../../core/value.ts';
import { OMIT } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { parameterName } from '../../modules/contract/arguments.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { scopeOfTask } from '../variables/variables.ts';
import { defaultsOf, evaluateArgument, evaluateArguments } from './arguments.ts';

/** The known part of a task's arguments, for tasks whose plan is unknown. */
export interface KnownArguments {
  /** The parsed parameters; undefined if an argument is unknown. */
  readonly params: unknown;
  /** The arguments that are strings, by field name; undefined if the value of a given argument is unknown. */
  readonly texts: ReadonlyMap<string, string | undefined>;
}

/** Evaluates the arguments of a task as far as possible. `variables` are those of the loop item. */
export async function knownArguments(
  task: Task,
  variables: ReadonlyMap<string, Value> | undefined,
  host: HostState,
  batch: BatchContext,
): Promise<KnownArguments> {
  const { env, answers } = scopeOfTask(batch, host, task, variables);
  const all = await evaluateArguments(task, env, answers, batch.play.run.options.onSecret);
  if (all.ok) return argumentsIn(all.value.params);
  const texts = new Map<string, string | undefined>();
  const note = (name: string, value: Value | undefined): void => {
    if (value === undefined || typeof value === 'string') texts.set(parameterName(task.module, name), value);
  };
  const fields = Object.keys(task.module.params.shape);
  const defaults = defaultsOf(task);
  for (const term of [
    ...(defaults === undefined ? [] : [defaults]),
    ...(task.args.kind === 'dynamic' ? [task.args.term] : []),
  ]) {
    const whole = await evaluateArgument(term, env, answers);
    if (!whole.ok) for (const name of fields) note(name, undefined);
    else if (isMapping(whole.value)) for (const [name, value] of whole.value) note(toText(name), value);
  }
  for (const [name, term] of task.args.entries) {
    const value = await evaluateArgument(term, env, answers);
    note(name, value.ok ? value.value : undefined);
    if (value.ok && value.value === OMIT) texts.delete(parameterName(task.module, name));
  }
  return { params: undefined, texts };
}

export function argumentsIn(params: unknown): KnownArguments {
  const entries = typeof params === 'object' && params !== null ? Object.entries(params) : [];
  const texts = new Map(
    entries.flatMap(([name, value]: [string, unknown]) => (typeof value === 'string' ? [[name, value] as const] : [])),
  );
  return { params, texts };
}
