import type { Random } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import { createMemo, perObject } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isMapping } from '../../core/value.ts';
import { type Environment, OMIT } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import type { Context, Module } from '../../modules/contract/define.ts';
import { inputsOf, keyOfNeed, type Need, type Resolved, type ResolvedInputs } from '../../modules/contract/need.ts';
import { readsOfTask } from '../../project/playbook/evaluated.ts';
import { supportsBackground } from '../../project/playbook/read/background.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import { type Answers, settle } from '../controller/ask.ts';
import { resolveNeed } from '../controller/inputs.ts';
import { candidates } from '../controller/search.ts';
import { refused, templateFailure } from '../failures.ts';
import type { HostState } from '../host-state.ts';
import type { RunOptions } from '../options.ts';
import { environmentOf, type Setting } from '../variables/variables.ts';
import { type Arguments, evaluateArguments } from './arguments.ts';
import type { Background, Call, Item } from './call.ts';
import { holds } from './conditions.ts';
import { interpretersOf } from './interpreters.ts';
import { type Evaluated, flag, numeric, optional } from './keyword.ts';
import { exposureFailure } from './register-secrets.ts';

/** A task that is being prepared on one host. */
export interface Preparation {
  readonly task: Task;
  /** The index of the task in its group. */
  readonly index: number;
  readonly host: HostState;
  readonly batch: BatchContext;
  readonly answers: Answers;
  readonly ignoreErrors: boolean;
  /** Set by `no_log`. */
  readonly hidden: boolean;
}

/** The variables of the task or of one loop item. */
export interface Scope {
  readonly setting: Setting;
  readonly env: Environment;
}

/** One prepared item. Each item can be skipped or fail on its own. `inputs`: it reads files of the controller. */
export type PreparedCall =
  | { readonly kind: 'call'; readonly call: Call; readonly inputs: boolean }
  | { readonly kind: 'skipped'; readonly item: Item | undefined; readonly note: string }
  | { readonly kind: 'unknown'; readonly item: Item | undefined; readonly note: string; readonly inputs: boolean }
  | {
      readonly kind: 'failed';
      readonly item: Item | undefined;
      readonly failure: Failure;
      readonly inputs: boolean;
      /** Set if the failure counts as a result of the module, which `failed_when` judges. */
      readonly isResult?: true;
    };

export function itemOf(one: PreparedCall): Item | undefined {
  return one.kind === 'call' ? one.call.item : one.item;
}

/** Evaluates the conditions, arguments, keywords and inputs of one call. */
export async function prepareCall(
  preparation: Preparation,
  scope: Scope,
  item: Item | undefined,
): Promise<PreparedCall> {
  const { task: written, index, host, batch, answers, ignoreErrors, hidden } = preparation;
  const { options } = batch.play.run;
  const evaluate = (): Promise<Evaluation> => evaluateCall(preparation, scope);
  const evaluated = await (isConstant(written) ? lastEvaluation(written, [options], evaluate) : evaluate());
  if (evaluated.kind === 'skipped') return { kind: 'skipped', item, note: evaluated.note };
  const { check } = evaluated;
  if (evaluated.kind === 'failed') return notPrepared(evaluated.failure, item, { check, inputs: false });
  const { args, delegate } = evaluated;
  // The engine treats a bridged module in its own way, so it must see the module itself.
  const task = args.bridged === undefined ? written : withModule(written)(args.bridged.module);
  const { params } = args.bridged ?? args;
  const { delegateFacts, diff, environment, timeout, background, poll } = evaluated.keywords;
  const env = delegate?.env ?? scope.env;
  const { bridged } = task.module;
  if (bridged !== undefined) options.onInput?.(`the module ${task.module.name}`, bridged.codeHash());
  const interpreters =
    bridged === undefined
      ? undefined
      : await interpretersOf(bridged, task, { host, delegate: delegate?.name, batch, extra: item?.variables });
  if (interpreters?.ok === false)
    return notPrepared(templateFailure(interpreters.error), item, { check, inputs: false });
  const context: Context = {
    host: host.name,
    check,
    diff,
    verbosity: options.verbosity,
    hasSecret: options.hasSecret,
    unread: isUnread(task, options),
    now: Math.floor(options.clock.now() / 1000),
    ...(interpreters === undefined ? {} : { bridged: { ...interpreters.value, hidden } }),
  };
  const needs = task.module.needs?.(params, context) ?? [];
  const inputs = needs.length === 0 ? noInputs : await resolveInputs(needs, env, preparation);
  if (!inputs.ok) {
    const stopped = notPrepared(inputs.error, item, { check, inputs: true });
    return stopped.kind === 'failed' && task.module.name === 'include_vars' ? { ...stopped, isResult: true } : stopped;
  }
  const limits = [timeout, background].filter((seconds) => seconds > 0);
  return {
    kind: 'call',
    inputs: needs.length > 0,
    call: {
      task,
      index,
      env,
      answers,
      params,
      argumentsHash: args.hash,
      inputs: inputsOf(inputs.value),
      context,
      environment: task.module.downloads === false ? { ...clusterEnvironment, ...environment } : environment,
      ignoreErrors,
      hidden,
      delegateFacts,
      ...(item === undefined ? {} : { item }),
      ...(delegate === undefined ? {} : { delegate: delegate.name }),
      ...(background > 0 ? { background: backgroundOf(background, poll, options.random) } : {}),
      ...(limits.length > 0 ? { timeoutMs: Math.min(...limits) * 1000 } : {}),
    },
  };
}

/** The items of a loop that name the same module share a task. */
const withModule = perObject((task: Task) => perObject((module: Module): Task => ({ ...task, module })));

const isUnread = ({ register }: Task, { hidesResults }: RunOptions): boolean =>
  register === undefined && hidesResults === true;

const noInputs = ok<ResolvedInputs>(new Map());

/** In check mode, a call that needs a value of the real run is unknown, and has not failed. */
function notPrepared(
  failure: Failure,
  item: Item | undefined,
  { check, inputs }: { readonly check: boolean; readonly inputs: boolean },
): PreparedCall {
  return failure.reason === 'not-known' && check
    ? { kind: 'unknown', item, note: failure.message, inputs }
    : { kind: 'failed', item, failure, inputs };
}

/** The values of the conditions, arguments and keywords of a call. `check` is true in check mode. */
type Evaluation =
  | { readonly kind: 'skipped'; readonly note: string }
  | { readonly kind: 'failed'; readonly check: boolean; readonly failure: Failure }
  | {
      readonly kind: 'evaluated';
      readonly check: boolean;
      readonly args: Arguments;
      readonly keywords: CallKeywords;
      readonly delegate: { readonly name: string; readonly env: Environment } | undefined;
    };

/** Returns whether a task has the same `Evaluation` on all hosts, because nothing in it reads a variable. */
const isConstant = perObject(
  (task: Task) => task.keywords.delegateTo === undefined && readsOfTask(task).every(({ moment }) => moment !== 'item'),
);

const lastEvaluation = createMemo<Promise<Evaluation>>();

async function evaluateCall(
  { task, host, batch, answers }: Preparation,
  { setting, env: own }: Scope,
): Promise<Evaluation> {
  const { options } = batch.play.run;
  const check = await flag(task.keywords.checkMode, own, answers, options.check);
  const fail = (failure: Failure): Evaluation => ({ kind: 'failed', check: check.ok && check.value, failure });
  const verdict = await holds(task.keywords.when, own, answers);
  if (verdict.kind === 'false') return { kind: 'skipped', note: verdict.text };
  if (verdict.kind === 'failed') return fail(templateFailure(verdict.error));
  const [error] = task.errors ?? [];
  if (error !== undefined) return fail(refused(error.message, error.at ?? task.at, error.help));
  const delegated = await optional(task.keywords.delegateTo, own, answers);
  if (!delegated.ok) return fail(templateFailure(delegated.error));
  const name = delegated.value === undefined ? undefined : toText(delegated.value);
  const delegate =
    name === undefined ? undefined : { name, env: environmentOf(batch, host, { ...setting, delegate: name }, answers) };
  const env = delegate?.env ?? own;
  const args = await evaluateArguments(task, env, answers, options.onSecret);
  if (!args.ok) {
    return fail(
      args.error.kind === 'expression' ? templateFailure(args.error.error) : refused(args.error.message, task.at),
    );
  }
  const exposure = exposureFailure(task, args.value.params, options);
  if (exposure !== undefined) return fail(exposure);
  if (!check.ok) return fail(templateFailure(check.error));
  const keywords = await callKeywords(task, env, answers, options.diff);
  if (!keywords.ok) return fail(templateFailure(keywords.error));
  if (keywords.value.background > 0 && !supportsBackground(task.module.name)) {
    const message = `This action (${task.action}) does not support async.`;
    return fail(refused(message, task.at, 'This module works partly on the controller; remove "async"'));
  }
  return { kind: 'evaluated', check: check.value, args: args.value, keywords: keywords.value, delegate };
}

interface CallKeywords extends Pick<Call, 'delegateFacts' | 'environment'> {
  readonly diff: boolean;
  /** In seconds; 0 for no limit. */
  readonly timeout: number;
  /** The seconds of `async`; 0 if the call does not run in the background. */
  readonly background: number;
  readonly poll: number | undefined;
}

/** Evaluates the keywords that say how a call runs. */
async function callKeywords(
  { keywords, async, poll: polls }: Task,
  env: Environment,
  answers: Answers,
  shows: boolean,
): Promise<Evaluated<CallKeywords>> {
  const delegateFacts = await flag(keywords.delegateFacts, env, answers, false);
  if (!delegateFacts.ok) return delegateFacts;
  const diff = await flag(keywords.diff, env, answers, shows);
  if (!diff.ok) return diff;
  const environment = await environmentVariables(keywords.environment, env, answers);
  if (!environment.ok) return environment;
  const timeout = await numeric('timeout', keywords.timeout, env, answers);
  if (!timeout.ok) return timeout;
  const background = await numeric('async', async, env, answers);
  if (!background.ok) return background;
  const poll = await numeric('poll', polls, env, answers);
  if (!poll.ok) return poll;
  return ok({
    delegateFacts: delegateFacts.value,
    diff: diff.value,
    environment: environment.value,
    timeout: timeout.value ?? 0,
    background: background.value ?? 0,
    poll: poll.value,
  });
}

async function environmentVariables(
  terms: Task['keywords']['environment'],
  env: Environment,
  answers: Answers,
): Promise<Evaluated<Call['environment']>> {
  const variables: Record<string, string> = {};
  const parts = terms.flatMap((term): readonly Term[] =>
    term.kind === 'mapping' ? term.entries.map((entry) => ({ ...term, entries: [entry] })) : [term],
  );
  for (const term of parts) {
    const outcome = await settle(() => evaluateTerm(term, env), answers);
    if (outcome.kind === 'failed') {
      // Ansible leaves out a variable such as `PATH: "{{ ansible_env.PATH }}:/opt"` until the facts are there.
      const { reason, message } = outcome.error;
      if (term.kind === 'mapping' && reason === 'undefined' && message.includes('"ansible_env"')) continue;
      return err(outcome.error);
    }
    // Ansible ignores the value of a template if it is no mapping, even if it is a list of mappings.
    if (!isMapping(outcome.value)) continue;
    for (const [name, value] of outcome.value) if (value !== OMIT) variables[toText(name)] = toText(value);
  }
  return ok(variables);
}

/** Reads the files and renders the templates of the controller that a module needs. */
async function resolveInputs(
  needs: readonly Need[],
  env: Environment,
  { task, batch, answers }: Preparation,
): Promise<Result<ResolvedInputs, Failure>> {
  const { run } = batch.play;
  const inputs = new Map<string, Resolved>();
  for (const need of needs) {
    const resolved = await resolveNeed(need, {
      cache: run.inputs,
      unread: isUnread(task, run.options),
      env,
      answers,
      search: (kind, name) => candidates(batch.play, task, kind, name),
    });
    if (!resolved.ok) {
      const { error } = resolved;
      return err(error.kind === 'template' ? templateFailure(error.error) : refused(error.message, task.at));
    }
    inputs.set(keyOfNeed(need), { need, input: resolved.value });
  }
  return ok(inputs);
}

/** Creates the settings of a background job. The id has the form of Ansible's job ids. */
function backgroundOf(seconds: number, poll: number | undefined, random: Random): Background {
  const digits = String(Math.floor(random() * 1e12)).padStart(12, '0');
  return { id: `j${digits}.${1 + Math.floor(random() * 4e6)}`, seconds, awaited: poll === undefined || poll > 0 };
}
