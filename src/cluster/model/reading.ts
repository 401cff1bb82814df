import type { z } from 'zod';
import type { Observation } from '../../host/observation.ts';
import type { Context, Module, Seen } from '../../modules/contract/define.ts';
import type { Inputs, Need } from '../../modules/contract/need.ts';
import { plan } from '../../modules/contract/plan.ts';
import { obstacle, type Work } from './finding.ts';
import type { ObstacleCode } from './finding-codes.ts';

/** Questions to one host, and what their answers mean. `observe` is called again while it names new ones, as for a module. */
export interface Reading<T> {
  /** Files of the controller, by their absolute paths. */
  readonly needs?: (context: Context) => readonly Need[];
  /** Whether its programs get the proxy of the host. */
  readonly downloads?: boolean | undefined;
  readonly observe: (seen: Seen, inputs: Inputs, context: Context) => readonly Observation[];
  readonly read: (seen: Seen, inputs: Inputs, context: Context) => T;
}

/** `now` is in seconds since the epoch. */
export const readingContext = (host: string, now: number): Context => ({
  host,
  check: true,
  diff: false,
  verbosity: 0,
  now,
});

function questionsOf(module: Module, params: unknown): Omit<Reading<unknown>, 'read'> {
  return {
    needs: (context) => module.needs?.(params, context) ?? [],
    downloads: module.downloads,
    observe: (...given) => module.observe(params, ...given),
  };
}

/** Reads the result of a module that changes nothing. */
export function resultOf<S extends z.ZodType>(module: Module, given: object, schema: S): Reading<z.output<S>> {
  const params = module.params.parse(given);
  return {
    ...questionsOf(module, params),
    read: (seen, inputs, context) => schema.parse(module.result(params, seen, plan([]), [], inputs, context)),
  };
}

/** Reads whether a module would refuse, as an obstacle with this code, or else its warnings. */
export function refusalBy(module: Module, given: object, code: ObstacleCode): Reading<readonly Work[]> {
  const { data: params, error } = module.params.safeParse(given);
  if (error) return { observe: () => [], read: () => error.issues.map(({ message }) => obstacle(code, message)) };
  return {
    ...questionsOf(module, params),
    read: (...known) => {
      const planned = module.plan(params, ...known);
      if (planned.kind === 'refuse') return [obstacle(code, planned.reason, planned.help)];
      return planned.warnings.map((reason) => ({ kind: 'warning', reason }));
    },
  };
}
