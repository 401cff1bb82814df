import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { system } from '../../host/ask.ts';
import type { SystemQuery } from '../../host/observation.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { matchesGlob } from '../../language/python/glob.ts';
import { int, list, optional, text, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';
import { collectorOf, selectedBy } from './setup/subsets.ts';

const params = z
  .strictObject({
    gather_subset: withDefault(
      list(text()),
      ['all'],
      'What to gather, such as "network" or "!hardware"; "min" is always gathered, except with "!min"',
    ),
    gather_timeout: optional(
      int(),
      'Accepted for compatibility; hlb reads all facts in one round trip, which has its own limit',
    ),
    filter: withDefault(list(text()), [], 'Shell patterns of the facts to keep, with or without "ansible_"'),
  })
  .superRefine((p, context) => {
    const selected = selectedBy(p.gather_subset);
    if (!selected.ok) context.addIssue({ code: 'custom', message: selected.error, path: ['gather_subset'] });
  });

type Params = z.output<typeof params>;

function collectorsOf(p: Params): ReadonlySet<string> {
  const selected = selectedBy(p.gather_subset);
  return selected.ok ? selected.value : new Set();
}

function queryOf(p: Params): SystemQuery {
  const selected = collectorsOf(p);
  return system((['hardware', 'network'] as const).filter((part) => selected.has(part)));
}

/** Returns the facts of the subset whose name matches a pattern, with or without the prefix `ansible_`. */
function factsOf(p: Params, seen: Seen): JsonObject {
  const selected = collectorsOf(p);
  const gathered = Object.entries(seen(queryOf(p))).filter(([name]) => selected.has(collectorOf(name)));
  const facts = [...gathered, ['gather_subset', p.gather_subset] as const, ['module_setup', true] as const];
  const isWanted = ([fact]: readonly [string, unknown]): boolean =>
    p.filter.length === 0 ||
    p.filter.some((pattern) =>
      [pattern, `ansible_${pattern}`].some((one) => pattern === '' || matchesGlob(one, fullName(fact))),
    );
  return Object.fromEntries(facts.filter(isWanted));
}

/** Facts about the gathering itself have no prefix. */
function fullName(fact: string): string {
  return fact === 'gather_subset' || fact === 'module_setup' ? fact : `ansible_${fact}`;
}

export default defineModule({
  name: 'setup',
  aliases: ['ansible.builtin.setup', 'ansible.legacy.setup', 'gather_facts', 'ansible.builtin.gather_facts'],
  summary: 'Gathers facts of the host',
  examples: ['setup:\n  filter: ansible_default_ipv4', 'setup:\n  gather_subset: ["!all", network]'],
  params,
  returns: z.object({
    ansible_facts: z.looseObject({}).meta({ description: 'The facts, with the prefix "ansible_"' }),
  }),
  convergence: () => 'reads',
  observe: (p) => [queryOf(p)],
  plan: (p, seen) =>
    plan([], {
      effects: [{ kind: 'set-facts', facts: factsOf(p, seen), as: 'facts' }],
      why: 'looking changes nothing',
    }),
  result: (p, seen) => {
    const facts = Object.entries(factsOf(p, seen));
    return { ansible_facts: Object.fromEntries(facts.map(([name, value]) => [fullName(name), value])) };
  },
  fuses: true,
});
