import { perObject } from '../../core/memo.ts';
import type { Value } from '../../core/value.ts';
import { truthOf } from '../../language/python/truth.ts';
import type { Term, Variable, Variables } from '../../language/vars/term.ts';
import type { ArgumentType, Play, Role } from './tree.ts';

const converters: Partial<Record<ArgumentType, (text: string) => Value | undefined>> = {
  int: (text) => (/^\s*[-+]?\d+\s*$/.test(text) ? BigInt(text.trim()) : undefined),
  float: (text) => (text.trim() !== '' && Number.isFinite(Number(text)) ? Number(text) : undefined),
  bool: truthOf,
};

/** What may have a `vars_schema`: a play, its roles, and the role of a task. */
type Declaring = Pick<Play | Role, 'varsSchema'>;

const convertersOf = perObject(({ varsSchema }: Declaring) =>
  [...(varsSchema?.options ?? [])].flatMap(([name, { type }]) => {
    const convert = converters[type];
    return convert === undefined ? [] : [{ name, convert }];
  }),
);

/** Returns the number or boolean that `vars_schema` declares, if the term is a text of one, as from `-e name=5`. */
export function declaredValue(declaring: readonly Declaring[], name: string, term: Term): Value | undefined {
  if (term.kind !== 'constant' || typeof term.value !== 'string') return undefined;
  return declaring
    .flatMap(convertersOf)
    .findLast((one) => one.name === name)
    ?.convert(term.value);
}

/** Adds a last layer with the declared variables that the other layers give as text. */
export function withDeclaredTypes(declaring: readonly Declaring[], layers: readonly Variables[]): readonly Variables[] {
  const converted = new Map<string, Variable>();
  for (const { name } of declaring.flatMap(convertersOf)) {
    const variable = layers.findLast((layer) => layer.has(name))?.get(name);
    const value = variable === undefined ? undefined : declaredValue(declaring, name, variable.term);
    if (variable !== undefined && value !== undefined)
      converted.set(name, { ...variable, term: { kind: 'constant', value, at: variable.term.at } });
  }
  return converted.size === 0 ? layers : [...layers, converted];
}
