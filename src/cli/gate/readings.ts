import pLimit from 'p-limit';
import { type Reading, readingContext } from '../../cluster/model/reading.ts';
import type { NodeModel } from '../../cluster/model/settings/model.ts';
import { type Answer, answered, notAsked, unanswered } from '../../cluster/model/snapshot.ts';
import type { Bind } from '../../cluster/operations/readings.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { resolveFile } from '../../engine/controller/inputs.ts';
import { maximumRounds, observe, problemAmong } from '../../engine/task/observe.ts';
import type { Facts } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import type { Context } from '../../modules/contract/define.ts';
import { type Inputs, inputsOf, keyOfNeed, type Resolved } from '../../modules/contract/need.ts';
import { namedWith, seenIn } from '../../modules/contract/seen.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';

/** A reading that a planner has asked for. `settle` stores its answer, from the facts or from the reason why there are none. */
interface Open {
  readonly reading: Reading<unknown>;
  readonly settle: (known: Result<Parameters<Reading<unknown>['read']>, string>) => void;
}

/** Answers the readings of a planner. */
export interface Readings {
  /** A reading that has no answer yet is recorded for `fetch`. */
  readonly bind: Bind;
  /** Asks all hosts at once for what was recorded. Returns false if nothing was. */
  readonly fetch: () => Promise<boolean>;
}

export function createReadings(run: RunContext, hosts: readonly DescribedHost[]): Readings {
  const open = new Map<string, Open[]>();
  const bind: Bind = <Given extends readonly unknown[], T>(
    readingOf: (node: NodeModel, ...given: Given) => Reading<T>,
  ) => {
    const answers = new Map<string, Answer<T>>();
    return (node: NodeModel, ...given: Given): Answer<T> => {
      const key = JSON.stringify([node.name, given]);
      const known = answers.get(key);
      if (known !== undefined) return known;
      const reading = readingOf(node, ...given);
      answers.set(key, notAsked);
      addTo(open, node.name, {
        reading,
        settle: (found) =>
          answers.set(key, found.ok ? answered(reading.read(...found.value)) : unanswered(found.error)),
      });
      return notAsked;
    };
  };
  const fetch = async (): Promise<boolean> => {
    const asked = hosts.flatMap(({ node: { name }, shell }) => {
      const readings = open.get(name);
      return readings === undefined ? [] : { name, shell, readings };
    });
    open.clear();
    await pLimit(run.options.forks).map(asked, async ({ name, shell, readings }) => {
      const context = readingContext(name, shell.clock.now() / 1000);
      const using = (hasProxy: boolean) => readings.filter(({ reading }) => (reading.downloads === true) === hasProxy);
      await answer(using(false), run, shell, context, clusterEnvironment);
      await answer(using(true), run, shell, context, {});
    });
    return asked.length > 0;
  };
  return { bind, fetch };
}

async function inputsFor(
  { needs }: Reading<unknown>,
  run: RunContext,
  context: Context,
): Promise<Result<Inputs, string>> {
  const resolved = new Map<string, Resolved>();
  for (const need of needs?.(context) ?? []) {
    if (need.kind === 'template') throw new Error('A reading has no variables for a template');
    const found = await resolveFile(need, { cache: run.inputs, search: (_, path) => [path] });
    if (!found.ok) return err(found.error.kind === 'missing' ? found.error.message : found.error.error.message);
    resolved.set(keyOfNeed(need), { need, input: found.value });
  }
  return ok(inputsOf(resolved));
}

/** The readings of a host share their round trips, and a question without an answer fails only the readings that need it. */
async function answer(
  all: readonly Open[],
  run: RunContext,
  shell: Shell,
  context: Context,
  environment: Readonly<Record<string, string>>,
): Promise<void> {
  const ready: (Open & { readonly inputs: Inputs })[] = [];
  for (const one of all) {
    const inputs = await inputsFor(one.reading, run, context);
    if (inputs.ok) ready.push({ ...one, inputs: inputs.value });
    else one.settle(inputs);
  }
  let facts: Facts = new Map();
  const namedBy = ({ reading, inputs }: (typeof ready)[number]) =>
    namedWith((seen) => reading.observe(seen, inputs, context), facts);
  for (let round = 0; round < maximumRounds; round += 1) {
    const wanted = new Map(ready.flatMap(namedBy).map((one) => [keyOf(one), one]));
    for (const key of facts.keys()) wanted.delete(key);
    if (wanted.size === 0) break;
    const observed = await observe([...wanted.values()], shell, { environment });
    if (!observed.ok) return ready.forEach(({ settle }) => settle(err(observed.error.message)));
    facts = new Map([...facts, ...observed.value.facts]);
  }
  for (const one of ready) {
    const problem = problemAmong(namedBy(one), facts);
    one.settle(
      problem === undefined
        ? ok([seenIn(facts), one.inputs, context])
        : err([problem.message, problem.help ?? []].flat().join('. ')),
    );
  }
}
