import type { Failure } from '../../core/failure.ts';
import { fromData, type DataObject, type Value } from '../../core/value.ts';
import type { Environment, ExprError } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Loop, Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import { sharedAnswererFor } from '../controller/answerer.ts';
import { type Answers, createAnswers, settle } from '../controller/ask.ts';
import { noItems, templateFailure } from '../failures.ts';
import type { HostState } from '../host-state.ts';
import { environmentOf, known, type Setting } from '../variables/variables.ts';
import { onlyReads } from './assumptions.ts';
import type { Item } from './call.ts';
import { holds } from './conditions.ts';
import { flag } from './keyword.ts';
import { loopItems, loopVariables, withName } from './loop-items.ts';
import { itemOf, prepareCall, type Preparation, type PreparedCall, type Scope } from './prepare-call.ts';
import { readsItself } from './reads-itself.ts';

/** The result of preparing a task for one host, before anything is sent. */
export type Prepared =
  | (Common & { readonly kind: 'skipped'; readonly note: string })
  | (Common & { readonly kind: 'failed'; readonly failure: Failure })
  /** Check mode: the outcome depends on a value that only a real run can provide. */
  | (Common & { readonly kind: 'unknown'; readonly note: string })
  | (Common & {
      readonly kind: 'calls';
      readonly calls: readonly PreparedCall[];
      readonly loop: boolean;
      /** Prepares a later item, for a loop whose items read the result of the item before (`previous`). */
      readonly further?: (at: number, previous: DataObject) => Promise<PreparedCall | undefined>;
    });

interface Common {
  readonly ignoreErrors: boolean;
  /** Set by `no_log`. */
  readonly hidden: boolean;
  /** True if the task reads files of the controller. */
  readonly inputs: boolean;
}

/** Evaluates the conditions, loop, arguments and inputs of a task on a host. */
export async function prepareTask(task: Task, index: number, host: HostState, batch: BatchContext): Promise<Prepared> {
  const answers = createAnswers(sharedAnswererFor(batch.play, task));
  const setting: Setting = { keywords: task.keywords, role: task.role, file: task.file };
  const env = environmentOf(batch, host, setting, answers);
  const ignore = await flag(task.keywords.ignoreErrors, env, answers, false);
  const noLog = await flag(task.keywords.noLog, env, answers, false);
  const ignoreErrors = ignore.ok && ignore.value;
  const hidden = !noLog.ok || noLog.value;
  const common = { ignoreErrors, hidden, inputs: false };
  const uncertain = host.uncertain?.because ?? host.maybeNotified.get(task.id);
  if (uncertain !== undefined) {
    const verdict = await holds(task.keywords.when, env, answers);
    return verdict.kind === 'false'
      ? { kind: 'skipped', note: verdict.text, ...common }
      : { kind: 'unknown', note: uncertain, ...common };
  }
  const preparation: Preparation = { task, index, host, batch, answers, ignoreErrors, hidden };
  if (task.loop !== undefined) return prepareLoop(task.loop, preparation, { setting, env }, common);
  const one = await prepareCall(preparation, { setting, env }, undefined);
  if (one.kind === 'skipped') return { kind: 'skipped', note: one.note, ...common };
  if (one.kind === 'unknown') return { kind: 'unknown', note: one.note, ...common };
  if (one.kind === 'failed' && one.isResult !== true)
    return { kind: 'failed', failure: one.failure, ...common, inputs: one.inputs };
  return { kind: 'calls', calls: [one], loop: false, ignoreErrors, hidden, inputs: one.inputs };
}

/** Prepares all items of a loop; only the first one if the others depend on its result. */
async function prepareLoop(written: Loop, preparation: Preparation, scope: Scope, common: Common): Promise<Prepared> {
  const { task, batch, answers } = preparation;
  const items = await loopItems({ loop: written, action: task.action }, scope.env, answers);
  if (!items.ok) return withoutItems(items.error, preparation, scope.env, common);
  if (items.value.length === 0) return { kind: 'skipped', note: noItems, ...common };
  const loop = await withName(written, scope.env, answers);
  if (!loop.ok) return { kind: 'failed', failure: templateFailure(loop.error), ...common };
  const prepareItem = (at: number, previous?: DataObject): Promise<PreparedCall | undefined> =>
    prepareItemAt(at, { loop: loop.value, items: items.value, previous }, preparation, scope.setting);
  const calls: PreparedCall[] = [];
  let unknown: Extract<PreparedCall, { kind: 'unknown' }> | undefined;
  const byStep = readsItself(task, batch.play.reads);
  for (const at of byStep ? [0] : items.value.keys()) {
    await batch.play.run.takeTurn();
    const one = await prepareItem(at);
    if (one === undefined) continue;
    calls.push(unknown === undefined || onlyReads(task.module) ? one : { ...unknown, item: itemOf(one) });
    if (one.kind === 'unknown') unknown ??= one;
  }
  const inputs = calls.some((one) => one.kind !== 'skipped' && one.inputs);
  return { kind: 'calls', calls, loop: true, ...common, inputs, ...(byStep ? { further: prepareItem } : {}) };
}

/** Returns the result of a loop whose items cannot be evaluated. A false condition that needs no item takes priority. */
async function withoutItems(
  error: ExprError,
  { task, batch, answers }: Preparation,
  env: Environment,
  common: Common,
): Promise<Prepared> {
  const verdict = await holds(task.keywords.when, env, answers);
  if (verdict.kind === 'false') return { kind: 'skipped', note: verdict.text, ...common };
  const failure = templateFailure(error);
  const check = await flag(task.keywords.checkMode, env, answers, batch.play.run.options.check);
  return failure.reason === 'not-known' && check.ok && check.value
    ? { kind: 'unknown', note: failure.message, ...common }
    : { kind: 'failed', failure, ...common };
}

interface Items {
  readonly loop: Loop;
  readonly items: readonly Value[];
  /** The result of the item before, if this one may read it. */
  readonly previous: DataObject | undefined;
}

async function prepareItemAt(
  at: number,
  { loop, items, previous }: Items,
  preparation: Preparation,
  ofTask: Setting,
): Promise<PreparedCall | undefined> {
  const value = items[at];
  if (value === undefined) return undefined;
  const { task, host, batch } = preparation;
  // Each item asks again: a password that is not stored is another one for each.
  const answers = createAnswers(sharedAnswererFor(batch.play, task));
  const variables = loopVariables(loop.control, items, value, at);
  const own: Variables =
    previous === undefined || task.register === undefined
      ? new Map()
      : new Map([[task.register, known(fromData(previous), 'set-fact', 'register')]]);
  const setting: Setting = { ...ofTask, extra: variables, own };
  const env = environmentOf(batch, host, setting, answers);
  const label = await labelOf(loop, value, env, answers);
  return prepareCall({ ...preparation, answers }, { setting, env }, { value, index: at, ...label, variables });
}

async function labelOf(
  { control: { label } }: Loop,
  value: Value,
  env: Environment,
  answers: Answers,
): Promise<Pick<Item, 'label' | 'labelProblem'>> {
  if (label === undefined) return { label: toText(value) };
  const outcome = await settle(() => evaluateTerm(label, env), answers);
  if (outcome.kind === 'value') return { label: toText(outcome.value) };
  return { label: toText(value), labelProblem: outcome.error };
}
