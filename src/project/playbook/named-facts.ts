import { literalOfTerm } from './read/text.ts';
import type { Task } from './tree.ts';

/** Returns the names of the facts that a task sets without the prefix `ansible_`, as far as they are known before a run. */
export function namedFactsOf({ module, args }: Task): readonly string[] {
  if (module.name === 'service_facts') return ['services'];
  if (module.name === 'package_facts') return ['packages'];
  if (module.name !== 'getent' || args.kind !== 'mapping') return [];
  const database = literalOfTerm(args.entries.get('database'));
  return database === undefined ? [] : [`getent_${database}`];
}
