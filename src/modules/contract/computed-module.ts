import { z } from 'zod';
import type { Data, DataObject } from '../../core/value.ts';
import { canonicalArguments } from './arguments.ts';
import { type Chosen, defineModule, type Module } from './define.ts';
import { filledText, required } from './params.ts';
import type { Unavailable } from './registry.ts';

/** The parameter that takes the free text after a computed name, for the module that it turns out to be. */
export const freeText = 'free_text';

/**
 * Returns the module of a task whose module is computed (`action: "{{ ansible_pkg_mgr }} name=curl"`). It finds the module
 * when its name is known, and forwards all calls to it.
 */
export function computedModule(find: (name: string) => Module | Unavailable | undefined): Module {
  const choose = (given: Readonly<Record<string, unknown>>): Chosen | string => {
    const { module: name, [freeText]: text, ...rest } = given;
    const module = find(String(name));
    if (module === undefined) return `There is no module "${String(name)}"`;
    if ('because' in module) return `The module "${String(name)}" ${module.because}. ${module.help}`;
    if (module.name === 'meta') return 'A computed action cannot be "meta"';
    const free = text === undefined ? {} : { [module.freeForm ?? freeText]: text };
    const args = canonicalArguments(module, dataOf({ ...rest, ...free }));
    const parsed = module.params.safeParse(args);
    if (parsed.success) return { module, args, params: parsed.data };
    return parsed.error.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`).join('; ');
  };
  const chosen = (given: Readonly<Record<string, unknown>>): Chosen => {
    const found = choose(given);
    // The schema has refused it before.
    if (typeof found === 'string') throw new Error(found);
    return found;
  };
  const params = z
    .looseObject({ module: required(filledText(), 'Name of the module') })
    .superRefine((given, context) => {
      const found = choose(given);
      if (typeof found === 'string') context.addIssue({ code: 'custom', message: found, path: ['module'] });
    });
  return defineModule({
    name: 'action',
    summary: 'Runs the module whose name is computed',
    examples: [],
    params,
    freeForm: freeText,
    returns: z.looseObject({}),
    farReaching: true,
    chosen,
    convergence: (p) => {
      const { module, params: own } = chosen(p);
      return module.convergence(own);
    },
    needs: (p, context) => {
      // `hlb check` asks before the name is known.
      const found = choose(p);
      return typeof found === 'string' ? [] : (found.module.needs?.(found.params, context) ?? []);
    },
    observe: (p, ...rest) => {
      const { module, params: own } = chosen(p);
      return module.observe(own, ...rest);
    },
    plan: (p, ...rest) => {
      const { module, params: own } = chosen(p);
      return module.plan(own, ...rest);
    },
    result: (p, ...rest) => {
      const { module, params: own } = chosen(p);
      return module.result(own, ...rest);
    },
    disrupts: (p, ...rest) => {
      const { module, params: own } = chosen(p);
      return module.disrupts?.(own, ...rest) ?? ['nothing'];
    },
  });
}

const dataOf = (given: Readonly<Record<string, unknown>>): DataObject =>
  Object.fromEntries(
    Object.entries(given).flatMap(([name, value]): [string, Data][] => (isData(value) ? [[name, value]] : [])),
  );

/** Arguments arrive as data, and the loose schema leaves them as they are. */
const isData = (value: unknown): value is Data => value !== undefined && typeof value !== 'function';
