import type { Include } from '../tree.ts';
import { possibleTexts } from './literal-arguments.ts';
import type { Formula } from '../evaluated.ts';

/** A file or role that an include can refer to. */
export interface Target {
  readonly name: string;
  /** The formula that selects this target. Absent if there is no choice. */
  readonly chosenBy?: Formula;
}

/**
 * Returns the literal targets of an include: one for each item of a literal loop, or for each branch of a conditional
 * expression.
 */
export function literalTargets(include: Include): readonly Target[] | undefined {
  const texts = possibleTexts(include.target, include.loop);
  if (texts !== undefined) return [...new Set(texts)].map((name) => ({ name }));
  if (include.target.kind !== 'template') return undefined;
  const { template } = include.target;
  const inner = /^\s*\{\{-?([^{}]*?)-?\}\}\s*$/s.exec(template.text)?.[1];
  const branches = inner === undefined ? undefined : branchesOf(inner);
  return branches?.map((name) => ({ name, chosenBy: template }));
}

/** Returns the branches a and b of `'a' if x else 'b'`, or `undefined` for any other expression. */
function branchesOf(expression: string): readonly string[] | undefined {
  const literal = /^\s*(?:'([^'\\]*)'|"([^"\\]*)")\s*/.exec(expression);
  if (literal === null) return undefined;
  const name = literal[1] ?? literal[2] ?? '';
  const rest = expression.slice(literal[0].length);
  if (rest === '') return [name];
  const otherwise = /^if\s[^]*?\selse\s+(?=['"][^'"]*['"]\s*($|if\s))/.exec(rest);
  const others = otherwise === null ? undefined : branchesOf(rest.slice(otherwise[0].length));
  return others === undefined ? undefined : [name, ...others];
}
