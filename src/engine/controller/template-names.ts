import { hostname } from 'node:os';
import type { Value } from '../../core/value.ts';
import type { Environment } from '../../language/expr/api.ts';

/** The variables that only template files see. `src` is the name in the task, `path` the file that was found. */
const ofTemplates = new Map<string, (src: string, path: string) => Value>([
  ['template_host', () => hostname()],
  ['template_path', (src) => src],
  ['template_fullpath', (_, path) => path],
  ['ansible_managed', () => 'Ansible managed'],
]);

/** Returns the variables that only template files see. */
export function templateNames(src: string, path: string): ReadonlyMap<string, Value> {
  return new Map([...ofTemplates].map(([name, value]) => [name, value(src, path)]));
}

/** Adds the variables of template files. A variable `ansible_managed` replaces the default text. */
export function withTemplateNames(env: Environment, src: string, path: string): Environment {
  const own = (name: string): Value | undefined => ofTemplates.get(name)?.(src, path);
  return {
    ...env,
    resolve: (name) =>
      name === 'ansible_managed' ? (env.resolve(name) ?? own(name)) : (own(name) ?? env.resolve(name)),
    names: () => [...env.names(), ...ofTemplates.keys()],
  };
}
