import { z } from 'zod';
import { defineModule, type Module, type ModuleDefinition } from '../../modules/contract/define.ts';
import { plan } from '../../modules/contract/plan.ts';

type Defaulted = 'returns' | 'convergence' | 'observe' | 'plan' | 'result';

/**
 * Defines an internal step of the shipped playbooks. They are its examples, and the reference does not list it. By default, a
 * step only reads and returns nothing.
 */
export function defineStep<Params>(
  step: Omit<ModuleDefinition<Params>, Defaulted | 'examples'> & Partial<Pick<ModuleDefinition<Params>, Defaulted>>,
): Module {
  return defineModule<Params>({
    internal: true,
    examples: [],
    returns: z.object({}),
    convergence: () => 'reads',
    observe: () => [],
    plan: () => plan([], { why: 'reading changes nothing' }),
    result: () => ({}),
    ...step,
  });
}
