import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { toJson, type Value } from '../../core/value.ts';
import { OMIT } from '../../language/expr/api.ts';
import { orders, type Play, strategies } from '../../project/playbook/tree.ts';
import { truthOf } from '../../language/python/truth.ts';
import type { Term } from '../../language/vars/term.ts';
import type { PlayEvaluator, PlaySettings } from '../context.ts';
import { refused } from '../failures.ts';
import type { RunOptions } from '../options.ts';

export async function playSettings(
  play: Play,
  evaluate: PlayEvaluator,
  { forceHandlers = false }: Pick<RunOptions, 'forceHandlers'>,
): Promise<Result<PlaySettings, Failure>> {
  const gathers = await setting(play.gatherFacts, 'gather_facts', truth, true, evaluate);
  if (!gathers.ok) return gathers;
  const forces = await setting(play.forceHandlers, 'force_handlers', truth, forceHandlers, evaluate);
  if (!forces.ok) return forces;
  const order = await setting(play.order, 'order', oneOf(orders), 'inventory', evaluate);
  if (!order.ok) return order;
  const strategy = await setting(play.strategy, 'strategy', oneOf(strategies), 'linear', evaluate);
  if (!strategy.ok) return strategy;
  return ok({
    gatherFacts: gathers.value,
    forceHandlers: forces.value,
    order: order.value,
    strategy: strategy.value,
  });
}

/** The accepted values of a setting. `read` returns undefined for all others. */
interface Kind<T> {
  readonly expected: string;
  readonly read: (value: Value) => T | undefined;
}

/** Accepts text such as "no" too, since a template may return it. */
const truth: Kind<boolean> = {
  expected: 'true or false',
  read: (value) => (typeof value === 'object' ? undefined : truthOf(String(value))),
};

function oneOf<const Word extends string>(known: readonly Word[]): Kind<Word> {
  return {
    expected: `one of ${known.join(', ')}`,
    read: (value) => known.find((word) => value === word || value === `ansible.builtin.${word}`),
  };
}

/** Evaluates a setting. Returns `otherwise` if it is absent, null or `omit`. As in Ansible, rejects invalid values. */
async function setting<T>(
  term: Term | undefined,
  name: string,
  { expected, read }: Kind<T>,
  otherwise: T,
  evaluate: PlayEvaluator,
): Promise<Result<T, Failure>> {
  if (term === undefined) return ok(otherwise);
  const outcome = await evaluate(term);
  if (!outcome.ok) return outcome;
  const { value } = outcome;
  if (value === OMIT || value === null) return ok(otherwise);
  const known = read(value);
  if (known !== undefined) return ok(known);
  return err(refused(`Expected "${name}" to be ${expected}, found ${JSON.stringify(toJson(value))}`, term.at));
}
