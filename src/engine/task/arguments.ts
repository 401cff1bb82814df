import { createHash } from 'node:crypto';
import { createMemo, perObject } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import {
  type Data,
  type DataObject,
  Exact,
  fromData,
  isMapping,
  type Mapping,
  toData,
  toSharedData,
  type Value,
} from '../../core/value.ts';
import { type Environment, type ExprError, OMIT } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { canonicalArguments, secretArguments } from '../../modules/contract/arguments.ts';
import type { Chosen } from '../../modules/contract/define.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { str } from '../../language/python/repr.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term } from '../../language/vars/term.ts';
import { type Answers, settle } from '../controller/ask.ts';

/** The parsed parameters of a task, and their hash for the journal. */
export interface Arguments {
  readonly params: unknown;
  readonly hash: string;
  /** Set if a computed action names a module of Ansible. */
  readonly bridged?: Chosen;
}

export type ArgumentsError =
  | { readonly kind: 'expression'; readonly error: ExprError }
  | { readonly kind: 'invalid'; readonly message: string };

/**
 * Evaluates the arguments of a task together with its module defaults, removes those that are `omit`, and parses the
 * rest with the module's schema. Hosts with the same values get the same object.
 */
export async function evaluateArguments(
  task: Task,
  env: Environment,
  answers: Answers,
  onSecret: (secret: string) => void,
): Promise<Result<Arguments, ArgumentsError>> {
  const mappings: Mapping[] = [];
  for (const term of [defaultsOf(task), task.args.kind === 'dynamic' ? task.args.term : undefined]) {
    if (term === undefined) continue;
    const whole = await evaluateArgument(term, env, answers);
    if (!whole.ok) return err({ kind: 'expression', error: whole.error });
    if (!isMapping(whole.value))
      return err({ kind: 'invalid', message: `Expected the arguments of "${task.action}" to be a mapping` });
    mappings.push(whole.value);
  }
  const named = new Map<string, Value>();
  for (const [name, term] of task.args.entries) {
    const value = term.kind === 'constant' ? ok(term.value) : await evaluateArgument(term, env, answers);
    if (!value.ok) return err({ kind: 'expression', error: value.error });
    // The result of a template has no omitted parts.
    named.set(name, term.kind === 'template' ? value.value : withoutOmitted(value.value));
  }
  const parsed = lastParsed(task, [...mappings, ...named.values()], () => parseArguments(task, mappings, named));
  if (parsed.ok) for (const secret of parsed.value.secrets) onSecret(secret);
  return parsed;
}

type Parsed = Result<Arguments & { readonly secrets: readonly string[] }, ArgumentsError>;

const lastParsed = createMemo<Parsed>();

/** `mappings` are the module defaults and arguments that one template returns; `named` override them. */
function parseArguments(task: Task, mappings: readonly Mapping[], named: ReadonlyMap<string, Value>): Parsed {
  const { storesArguments = false } = task.module;
  const args: Record<string, DataObject[string]> = {};
  for (const mapping of mappings)
    for (const [key, value] of mapping) if (value !== OMIT) args[toText(key)] = toData(value);
  for (const [name, value] of named) {
    if (value === OMIT) delete args[name];
    else
      args[name] =
        storesArguments && typeof value === 'object' && value !== null ? new Exact(value) : toSharedData(value);
  }
  const canonical = canonicalArguments(task.module, args);
  const parsed = task.module.params.safeParse(canonical);
  if (!parsed.success) {
    const messages = parsed.error.issues.map(
      (issue) => `${issue.path.length > 0 ? `${issue.path.join('.')}: ` : ''}${issue.message}`,
    );
    return err({ kind: 'invalid', message: `Invalid arguments of "${task.action}": ${messages.join('; ')}` });
  }
  const chosen = task.module.chosen?.(parsed.data);
  const secrets = secretArguments(chosen?.module ?? task.module, chosen?.args ?? canonical).flatMap((secret) =>
    // YAML reads a password of digits as a number.
    secret === null || typeof secret === 'boolean' ? [] : [str(fromData(secret))],
  );
  // A resumed run sets variables again, so the journal need not recognize their values.
  const hashed = Object.entries(canonical).map(([name, data]) => [name, storesArguments ? null : shortened(data)]);
  return ok({
    secrets,
    params: parsed.data,
    ...(chosen?.module.bridged === undefined ? {} : { bridged: chosen }),
    hash: digestOf(JSON.stringify(hashed)),
  });
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);
const sharedDigest = perObject((data: object) => [digestOf(JSON.stringify(data))]);
function shortened(data: Data): Data {
  // As JSON, the content of a large file may be longer than a string can be.
  if (typeof data === 'string' && data.length > 1_000_000) return [digestOf(data)];
  return typeof data === 'object' && data !== null ? sharedDigest(data) : data;
}

/** Returns the module defaults of a task. As in Ansible, the innermost mapping for a module replaces the outer ones. */
export function defaultsOf({ keywords, module }: Task): Term | undefined {
  return keywords.moduleDefaults.findLast((layer) => layer.has(module.name))?.get(module.name);
}

/** Evaluates an argument. A bare expression becomes `{expression, value, defined}`. */
export async function evaluateArgument(
  term: Term,
  env: Environment,
  answers: Answers,
): Promise<Result<Value, ExprError>> {
  if (term.kind === 'expression') {
    const outcome = await settle(() => evaluateTerm(term, env), answers);
    if (outcome.kind === 'failed' && outcome.error.reason !== 'undefined') return err(outcome.error);
    return ok(
      new Map<Value, Value>([
        ['expression', term.expression.text],
        ['value', outcome.kind === 'value' ? outcome.value : outcome.error.message],
        ['defined', outcome.kind === 'value'],
      ]),
    );
  }
  if (term.kind === 'list' && term.items.some((item) => item.kind === 'expression')) {
    const values: Value[] = [];
    for (const item of term.items) {
      const value = await evaluateArgument(item, env, answers);
      if (!value.ok) return value;
      values.push(value.value);
    }
    return ok(values);
  }
  const outcome = await settle(() => evaluateTerm(term, env), answers);
  return outcome.kind === 'value' ? ok(outcome.value) : err(outcome.error);
}

/** Removes `omit` from mappings and lists at any depth, as Ansible does. */
function withoutOmitted(value: Value): Value {
  return typeof value === 'object' && value !== null ? collectionWithoutOmitted(value) : value;
}

/** All hosts pass the same `hlb_cluster`, which lists all hosts: searching it for each would take quadratic time. */
const collectionWithoutOmitted = perObject((value: Mapping | readonly Value[]): Mapping | readonly Value[] => {
  const items = isMapping(value) ? [...value.values()] : value;
  if (items.every((item) => item !== OMIT && Object.is(withoutOmitted(item), item))) return value;
  if (!isMapping(value)) return value.filter((item) => item !== OMIT).map(withoutOmitted);
  return new Map([...value].filter(([, item]) => item !== OMIT).map(([key, item]) => [key, withoutOmitted(item)]));
});
