import { z } from 'zod';
import { defineModule } from './define.ts';

/**
 * Stands in for a module that does not exist or is not named, so that the rest of its task is checked as well. Such a
 * task has `errors`, and fails before it calls its module.
 */
export const unknownModule = defineModule({
  name: 'unknown',
  summary: 'Stands in for an unknown module',
  examples: [],
  params: z.looseObject({}),
  freeForm: 'free_text',
  returns: z.looseObject({}),
  convergence: () => 'always',
  observe: () => [],
  plan: () => ({ kind: 'refuse', reason: 'There is no such module' }),
  result: () => ({}),
});
