import { z } from 'zod';

/** Something that `hlb plan` or `hlb doctor` lists for one host. The module `due` describes the fields. */
export const Finding = z.object({
  host: z.string(),
  kind: z.enum(['due', 'broken', 'optional']),
  reason: z.string(),
  playbook: z.string().exactOptional(),
  command: z.string().exactOptional(),
  vars: z.record(z.string(), z.json()).exactOptional(),
});
export type Finding = z.output<typeof Finding>;

/** What a rule says about a host. The default of `kind` is `due`. */
export type Work = Omit<Finding, 'host' | 'kind'> & { readonly kind?: Finding['kind'] };

/** Applies one rule after another to all hosts, so that the findings have the order of the rules. */
export function findingsOf<View extends { readonly node: { readonly name: string } }>(
  rules: readonly ((view: View) => Work | readonly Work[] | undefined)[],
  views: readonly View[],
): readonly Finding[] {
  return rules.flatMap((rule) =>
    views.flatMap((view) =>
      [rule(view) ?? []].flat().map((work): Finding => ({ host: view.node.name, kind: 'due', ...work })),
    ),
  );
}
