import type { Failure } from '../../core/failure.ts';
import { limits } from '../../core/limits.ts';
import type { Value } from '../../core/value.ts';
import type { Environment } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { IncludedTasks } from '../../project/playbook/load-include.ts';
import type { Include, Role } from '../../project/playbook/tree.ts';
import { truthOf } from '../../language/python/truth.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term, Variables } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { Loaded } from '../options.ts';
import { holds, type Verdict } from '../task/conditions.ts';
import { falseCondition, refused, templateFailure } from '../failures.ts';
import { loopItems, loopVariables, withName } from '../task/loop-items.ts';
import { answererFor } from '../controller/answerer.ts';
import { type Answers, createAnswers, settle } from '../controller/ask.ts';
import { environmentOf, known } from '../variables/variables.ts';

/** A file or role to include, with the hosts that need it. */
export interface Wanted {
  readonly target: string;
  readonly from: Readonly<Record<'tasks' | 'vars' | 'defaults' | 'handlers', string | undefined>>;
  /** True if the rest of the play sees the defaults and vars of the role. */
  readonly isPublic: boolean;
  readonly include: Include;
  readonly hosts: HostState[];
}

type Want = Omit<Wanted, 'hosts' | 'include'> & { readonly vars: Value | undefined };
type Found =
  | { readonly kind: 'skipped'; readonly note: string }
  | { readonly kind: 'failed'; readonly failure: Failure }
  /** Check mode: the file or role is unknown. */
  | { readonly kind: 'unknown'; readonly note: string }
  /** In check mode, `uncertain` is the reason why it is unknown whether the include runs. */
  | { readonly kind: 'wanted'; readonly wanted: readonly Want[]; readonly uncertain: string | undefined };

/** Evaluates the targets of a dynamic include for one host. */
export async function wantedBy(include: Include, host: HostState, batch: BatchContext): Promise<Found> {
  const answers = createAnswers(answererFor(batch.play, include));
  const setting = { keywords: include.keywords, role: include.role, file: include.file };
  const env = environmentOf(batch, host, setting, answers);
  const { check } = batch.play.run.options;
  const fail = (failure: Failure): Found =>
    failure.reason === 'not-known' && check ? { kind: 'unknown', note: failure.message } : { kind: 'failed', failure };
  let uncertain: string | undefined;
  const may = async (one: Environment): Promise<Exclude<Verdict, { kind: 'failed' }> | Found> => {
    const verdict = await holds(include.keywords.when, one, answers);
    if (verdict.kind !== 'failed') return verdict;
    if (!check || verdict.error.reason !== 'unknown') return fail(templateFailure(verdict.error));
    uncertain ??= verdict.error.message;
    return { kind: 'true' };
  };
  if (include.loop === undefined) {
    const verdict = await may(env);
    if (verdict.kind === 'false') return { kind: 'skipped', note: falseCondition(verdict.text) };
    if (verdict.kind !== 'true') return verdict;
    const one = await want(include, env, answers, undefined);
    return one.kind === 'failed' ? fail(one.failure) : { kind: 'wanted', wanted: [one.want], uncertain };
  }
  const items = await loopItems({ loop: include.loop, action: include.action }, env, answers);
  if (!items.ok) {
    const verdict = await holds(include.keywords.when, env, answers);
    return verdict.kind === 'false'
      ? { kind: 'skipped', note: falseCondition(verdict.text) }
      : fail(templateFailure(items.error));
  }
  const loop = await withName(include.loop, env, answers);
  if (!loop.ok) return fail(templateFailure(loop.error));
  const wanted: Want[] = [];
  for (const [at, value] of items.value.entries()) {
    const extra = loopVariables(loop.value.control, items.value, value, at);
    const itemEnv = environmentOf(batch, host, { ...setting, extra }, answers);
    const verdict = await may(itemEnv);
    if (verdict.kind === 'false') continue;
    if (verdict.kind !== 'true') return verdict;
    const one = await want(include, itemEnv, answers, new Map<Value, Value>(extra));
    if (one.kind === 'failed') return fail(one.failure);
    wanted.push(one.want);
  }
  return wanted.length === 0 ? { kind: 'skipped', note: 'No items left' } : { kind: 'wanted', wanted, uncertain };
}

async function want(
  include: Include,
  env: Environment,
  answers: Answers,
  vars: Value | undefined,
): Promise<{ readonly kind: 'want'; readonly want: Want } | { readonly kind: 'failed'; readonly failure: Failure }> {
  if (include.depth >= limits.includeDepth) {
    const message = `Expected at most ${limits.includeDepth} includes inside each other: a file or role includes itself without end`;
    return { kind: 'failed', failure: refused(message, include.at, 'Give the include a condition that becomes false') };
  }
  const read = async (term: Term | undefined): Promise<string | undefined | Failure> => {
    if (term === undefined) return undefined;
    const outcome = await settle(() => evaluateTerm(term, env), answers);
    return outcome.kind === 'failed' ? templateFailure(outcome.error) : toText(outcome.value);
  };
  const [target, tasks, varsFrom, defaults, handlers, shown] = await Promise.all([
    read(include.target),
    read(include.tasksFrom),
    read(include.varsFrom),
    read(include.defaultsFrom),
    read(include.handlersFrom),
    read(include.public),
  ]);
  for (const one of [target, tasks, varsFrom, defaults, handlers, shown])
    if (typeof one === 'object') return { kind: 'failed', failure: one };
  const isPublic = typeof shown === 'string' ? truthOf(shown) : false;
  if (isPublic === undefined)
    return { kind: 'failed', failure: refused('Expected "public" to be true or false', include.at) };
  const text = (one: typeof target): string | undefined => (typeof one === 'string' ? one : undefined);
  return {
    kind: 'want',
    want: {
      target: text(target) ?? '',
      from: { tasks: text(tasks), vars: text(varsFrom), defaults: text(defaults), handlers: text(handlers) },
      isPublic,
      vars,
    },
  };
}

/** Adds the loop variables to an include as parameters. */
export function withVars(include: Include, vars: Value | undefined): Include {
  if (!(vars instanceof Map)) return include;
  const layer: Variables = new Map(
    [...vars].map(([name, value]) => [String(name), known(value, 'include-param', 'loop')]),
  );
  return { ...include, keywords: { ...include.keywords, vars: [...include.keywords.vars, layer] } };
}

export function loadIncluded(
  one: Pick<Wanted, 'target' | 'from' | 'include'>,
  batch: BatchContext,
): Loaded<IncludedTasks & { readonly role?: Role }> {
  const { load: loader } = batch.play.run.options;
  if (one.include.what === 'role') return loader.role(one.target, one.include, one.from);
  return loader.tasks(one.target, one.include);
}
