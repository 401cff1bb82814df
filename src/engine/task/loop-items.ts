import { limits, limitText } from '../../core/limits.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isList, type Value } from '../../core/value.ts';
import type { Environment, ExprError, Request } from '../../language/expr/api.ts';
import { compileExpression } from '../../language/expr/compile.ts';
import { evaluateExpression } from '../../language/expr/evaluate.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Loop } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term } from '../../language/vars/term.ts';
import { type Answers, settle } from '../controller/ask.ts';
import { type Evaluated, optional } from './keyword.ts';

interface Looping {
  readonly loop: Loop;
  readonly action: string;
}

/** Evaluates the items of a loop. As in Ansible, `with_x` calls the lookup `x`. */
export async function loopItems(
  looping: Looping,
  env: Environment,
  answers: Answers,
): Promise<Result<readonly Value[], ExprError>> {
  const items = await allItems(looping, env, answers);
  if (!items.ok || items.value.length <= limits.loopItems) return items;
  return err({
    reason: 'fuel',
    message: `Expected a loop of at most ${limitText('loopItems')} items, found ${items.value.length.toLocaleString('en')}`,
    at: looping.loop.at,
    help: 'Pass the whole list to one task, or split it with the filter "batch"',
  });
}

async function allItems(
  { loop, action }: Looping,
  env: Environment,
  answers: Answers,
): Promise<Result<readonly Value[], ExprError>> {
  const term = loop.kind === 'first_found' ? await withoutUndefined(loop.term, env, answers) : loop.term;
  const list = await settle(() => evaluateTerm(term, env), answers);
  if (list.kind === 'failed') return err(list.error);
  if (loop.kind === 'loop') {
    if (isList(list.value)) return ok(list.value);
    return err({
      reason: 'type',
      message: 'Expected "loop" to be a list',
      at: loop.at,
      help: 'A mapping becomes a list by the filter "dict2items", a text by "split"',
    });
  }
  const query = compileExpression('query(kind, *terms)', () => loop.at);
  if (!query.ok) throw new Error('The query of a loop does not compile');
  const terms = isList(list.value) ? list.value : [list.value];
  const given = new Map<string, Value>([
    ['kind', loop.kind],
    ['terms', terms],
  ]);
  const searching = loop.kind === 'first_found' ? inFolderOf(action, answers) : answers;
  const inner: Environment = {
    ...env,
    resolve: (name) => given.get(name) ?? env.resolve(name),
    answer: searching.known,
  };
  const items = await settle(() => evaluateExpression(query.value, inner), searching);
  if (items.kind === 'failed') return err(items.error);
  return ok(isList(items.value) ? items.value : [items.value]);
}

/** `with_first_found` passes over a name with an undefined variable. */
async function withoutUndefined(term: Term, env: Environment, answers: Answers): Promise<Term> {
  if (term.kind === 'mapping') {
    const entries = term.entries.map(async ({ key, value }) => ({
      key,
      value: await withoutUndefined(value, env, answers),
    }));
    return { ...term, entries: await Promise.all(entries) };
  }
  if (term.kind !== 'list') return term;
  const items: Term[] = [];
  for (const written of term.items) {
    const item = await withoutUndefined(written, env, answers);
    const outcome = await settle(() => evaluateTerm(item, env), answers);
    if (outcome.kind === 'value' || outcome.error.reason !== 'undefined') items.push(item);
  }
  return { ...term, items };
}

/**
 * Searches files in the folder that Ansible uses for `with_first_found`, which depends on the name of the task's
 * module.
 */
function inFolderOf(action: string, answers: Answers): Answers {
  const search = action.includes('template') ? 'templates' : action.includes('var') ? 'vars' : 'files';
  const moved = (request: Request): Request => (request.kind === 'file' ? { ...request, search } : request);
  return {
    known: (request) => answers.known(moved(request)),
    fetch: (requests) => answers.fetch(requests.map(moved)),
  };
}

/** Evaluates the name of the loop variable, if a template computes it. */
export async function withName(loop: Loop, env: Environment, answers: Answers): Promise<Evaluated<Loop>> {
  const name = await optional(loop.control.computedVar, env, answers);
  if (!name.ok) return name;
  if (name.value === undefined) return ok(loop);
  return ok({ ...loop, control: { ...loop.control, loopVar: toText(name.value) } });
}

/** Returns the loop variable, the variable of `loop_control.index_var`, and `ansible_loop` if `extended` is set. */
export function loopVariables(
  control: Loop['control'],
  items: readonly Value[],
  value: Value,
  at: number,
): ReadonlyMap<string, Value> {
  const extra = new Map<string, Value>([
    [control.loopVar, value],
    ['ansible_loop_var', control.loopVar],
  ]);
  if (control.indexVar !== undefined) {
    extra.set(control.indexVar, BigInt(at));
    extra.set('ansible_index_var', control.indexVar);
  }
  if (control.extended) {
    const length = items.length;
    const loop = new Map<Value, Value>([
      ['index', BigInt(at + 1)],
      ['index0', BigInt(at)],
      ['revindex', BigInt(length - at)],
      ['revindex0', BigInt(length - at - 1)],
      ['first', at === 0],
      ['last', at === length - 1],
      ['length', BigInt(length)],
    ]);
    if (control.allItems) loop.set('allitems', items);
    const previous = items[at - 1];
    const next = items[at + 1];
    if (at > 0 && previous !== undefined) loop.set('previtem', previous);
    if (next !== undefined) loop.set('nextitem', next);
    extra.set('ansible_loop', loop);
  }
  return extra;
}
