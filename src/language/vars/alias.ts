import type { Expression, Template } from '../expr/api.ts';

/** A template that consists only of a variable or an attribute of one, such as `{{ cluster.network }}`. */
export interface Alias {
  readonly name: string;
  readonly path: readonly string[];
}

/**
 * Returns the variable that a template refers to, so that parts of it can be read without evaluating the whole value.
 */
export function aliasOf(formula: Template | Expression): Alias | undefined {
  const [variable, ...others] = formula.names.variables;
  if (formula.kind !== 'template' || variable === undefined || others.length > 0) return undefined;
  const { name, path } = variable;
  const inner = /^\{\{[-+]?(.*?)-?\}\}$/s.exec(formula.text)?.[1]?.trim();
  return inner === [name, ...path].join('.') ? { name, path } : undefined;
}
